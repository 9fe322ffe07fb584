package network.mycelium.capsules.provider.capsule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.VersionBody.Status;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.libp2p.multiformats.Cid;

/// Signs the versions of named files. It is thread-safe, so two commits on one node never fork a name.
final class Versions {
    /// How far back a commit looks for the same content.
    private static final int RESTORE_DEPTH = 1000;

    private final CapsuleNode node;

    /// What a user says about a version.
    ///
    /// @param parents replace the name's head; empty for that head
    /// @param merge whether all heads become parents
    record Request(String name, String contributor, String message, List<Capsule> parents, boolean merge) {}

    /// @param created false if the head had this content and status already
    record Committed(Capsule version, boolean created) {}

    Versions(CapsuleNode node) {
        this.node = node;
    }

    static VersionBody body(Capsule version) {
        return version.body(VersionBody.class).orElseThrow();
    }

    /// The only head of a name.
    ///
    /// @param remedy what to do about a fork
    Capsule head(String name, String remedy) throws CapsuleException {
        List<Capsule> heads = node.lineage.heads(name);
        if (heads.isEmpty()) {
            throw unknown(name);
        }
        if (heads.size() > 1) {
            String ids = heads.stream().map(head -> Capsules.brief(head.id())).collect(Collectors.joining(", "));
            throw new CapsuleException(Reason.CONFLICT, "\"%s\" has forked into %s. %s".formatted(name, ids, remedy));
        }
        return heads.getFirst();
    }

    static CapsuleException unknown(String name) {
        return new CapsuleException(
                Reason.NOT_FOUND,
                "\"%s\" has no versions on this node. `lineage list` shows the names.".formatted(name));
    }

    /// Refuses a commit before its content is added and pinned.
    ///
    /// @throws IllegalArgumentException if a text is invalid
    /// @throws CapsuleException CONFLICT if the name has forked or is not active
    void check(Request request) throws CapsuleException {
        Cid placeholder = CapsuleCodec.idOf(new byte[0]);
        var draft = new VersionBody(
                request.name(), placeholder, "create", request.contributor(), Status.ACTIVE, request.message());
        CapsuleLinks.check(draft, request.parents().stream().map(Capsule::id).toList(), node.capsules::find);
        predecessors(request);
    }

    /// The versions of the same name that a commit would follow.
    private List<Capsule> predecessors(Request request) throws CapsuleException {
        List<Capsule> heads = node.lineage.heads(request.name());
        for (Capsule head : heads) {
            if (body(head).status() != Status.ACTIVE) {
                throw new CapsuleException(
                        Reason.CONFLICT,
                        "\"%s\" is %s. Mark it active with `lineage mark` first."
                                .formatted(
                                        request.name(),
                                        BodyCodec.text(body(head).status())));
            }
        }
        List<Capsule> chosen = request.parents().stream()
                .filter(parent -> hasName(parent, request.name()))
                .toList();
        if (request.merge()) {
            return Stream.concat(heads.stream(), chosen.stream()).distinct().toList();
        }
        if (!chosen.isEmpty() || heads.isEmpty()) {
            return chosen;
        }
        return List.of(head(request.name(), "Commit with --merge, or choose one with --parent."));
    }

    static boolean hasName(Capsule capsule, String name) {
        return capsule.body() instanceof VersionBody version && version.name().equals(name);
    }

    synchronized Committed commit(Request request, Cid content) throws CapsuleException {
        List<Capsule> before = predecessors(request);
        List<Capsule> parents = Stream.concat(before.stream(), request.parents().stream())
                .distinct()
                .toList();
        if (parents.size() == 1
                && before.size() == 1
                && body(before.getFirst()).content().equals(content)) {
            publish();
            return new Committed(before.getFirst(), false);
        }
        var body = new VersionBody(
                request.name(),
                content,
                action(request.name(), before, content),
                request.contributor(),
                Status.ACTIVE,
                request.message());
        Capsule version = sign(body, parents);
        publish();
        return new Committed(version, true);
    }

    private String action(String name, List<Capsule> before, Cid content) {
        if (before.size() != 1) {
            return before.isEmpty() ? "create" : "merge";
        }
        boolean isOld = node.lineage.producers(content, RESTORE_DEPTH).stream().anyMatch(old -> hasName(old, name));
        return isOld ? "restore" : "update";
    }

    /// Whether any version of a name has this content, however old.
    boolean hasContent(String name, Cid content) {
        Set<Cid> producers = new HashSet<>(node.store.producers(content, Integer.MAX_VALUE));
        return node.store.versions(name, Integer.MAX_VALUE).stream().anyMatch(producers::contains);
    }

    /// Changes the status of each head, so that a forked name can be unlocked and then merged.
    synchronized List<Committed> mark(String name, Status status, String contributor) throws CapsuleException {
        List<Committed> marked = new ArrayList<>();
        for (Capsule head : node.lineage.heads(name)) {
            var body = new VersionBody(name, body(head).content(), "mark", contributor, status, "");
            boolean changes = body(head).status() != status;
            marked.add(new Committed(changes ? sign(body, List.of(head)) : head, changes));
        }
        if (marked.isEmpty()) {
            throw unknown(name);
        }
        publish();
        return marked;
    }

    private Capsule sign(VersionBody body, List<Capsule> parents) throws CapsuleException {
        return node.capsules.sign(body, parents.stream().map(Capsule::id).toList());
    }

    /// Also follows a command that changed nothing, because the head may be one that a full disk kept in memory.
    private void publish() throws CapsuleException {
        node.capsules.sync();
    }
}
