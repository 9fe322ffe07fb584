package network.mycelium.capsules.provider.capsule;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.archive.Archive;
import network.mycelium.capsules.core.archive.ArchiveWriter;
import network.mycelium.capsules.core.export.InTotoExport;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.core.lineage.Traversal;
import network.mycelium.files.Sha256;
import network.mycelium.identity.IdentityException;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Collects the evidence for one capsule, and writes it in each export format.
final class Exports {
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_DEPTH = 100;

    private final CapsuleNode node;
    private final ContentStore content;
    private final Capsule root;

    /// @param named for a job with one task, its best result is exported instead
    Exports(CapsuleNode node, ContentStore content, Capsule named) {
        this.node = node;
        this.content = content;
        boolean hasOneTask = named.body() instanceof JobBody job && job.each().isEmpty();
        this.root = hasOneTask
                ? resultsOf(named)
                        .max(Comparator.comparingInt(result -> vouching(result).size()))
                        .orElse(named)
                : named;
    }

    Capsule root() {
        return root;
    }

    /// The stream reads them on demand.
    private Stream<Capsule> resultsOf(Capsule job) {
        return node.store.children(job.id(), Archive.MAX_CAPSULES + 1).stream()
                .flatMap(id -> node.store.find(id).stream())
                .filter(child -> child.body() instanceof ResultBody result
                        && result.job().equals(job.id()));
    }

    private List<Capsule> vouching(Capsule result) {
        return Origins.agreeing(result, node.lineage).stream()
                .filter(one -> node.signers.standing(one.signer()) == Capsules.Standing.MEMBER)
                .toList();
    }

    /// The root, its results or those that agree with it, and all their ancestors. Parents come first.
    List<Capsule> capsules() throws CapsuleException {
        var history = new History();
        for (Capsule agreeing : Origins.agreeing(root, node.lineage)) {
            history.add(agreeing);
        }
        for (var results = resultsOf(root).iterator(); results.hasNext(); ) {
            history.add(results.next());
        }
        for (int i = 0; i < history.capsules.size(); i++) {
            for (Cid parent : history.capsules.get(i).parents()) {
                if (!history.ids.contains(parent)) {
                    history.add(node.capsules.fetch(parent, List.of()));
                }
            }
        }
        return Traversal.parentsFirst(history.capsules);
    }

    /// Capsules in memory, up to the limits of an archive.
    private static final class History {
        final List<Capsule> capsules = new ArrayList<>();
        final Set<Cid> ids = new HashSet<>();
        private long bytes;

        void add(Capsule capsule) throws CapsuleException {
            capsules.add(capsule);
            ids.add(capsule.id());
            bytes += CapsuleCodec.weight(capsule);
            if (capsules.size() > Archive.MAX_CAPSULES || bytes > Archive.MAX_CAPSULE_BYTES) {
                throw new CapsuleException(
                        Reason.INVALID, "The history exceeds the limit of an export: 20,000 capsules, or 16 MiB.");
            }
        }
    }

    void writeArchive(List<Capsule> capsules, boolean withData, OutputStream out) throws IOException {
        byte[] membership = {};
        if (!node.signers.network().isEmpty()) {
            try {
                membership = node.signers
                        .identity()
                        .proveMembers(capsules.stream()
                                .map(Capsule::signer)
                                .distinct()
                                .toList());
            } catch (IdentityException e) {
                throw new IOException("The signers' membership cannot be proved: " + e.getMessage(), e);
            }
        }
        ArchiveWriter.write(
                root.id(), capsules, membership, withData ? Optional.of(content::block) : Optional.empty(), out);
    }

    String inToto() throws IOException, CapsuleException {
        if (!(root.body() instanceof ResultBody result) || !result.outcome().succeeded()) {
            throw new CapsuleException(
                    Reason.INVALID,
                    "The %s %s is not a successful result, which an in-toto statement requires."
                            .formatted(root.body().kind(), Capsules.brief(root.id())));
        }
        List<Capsule> vouching = vouching(root);
        if (vouching.isEmpty()) {
            throw CapsuleLinks.refusal(root, node.signers.standing(root.signer()));
        }
        SortedMap<String, String> subjects = new TreeMap<>();
        Outcome outcome = result.outcome();
        if (outcome.output().isPresent()) {
            addFiles("out", outcome.output().get(), 0, 0, subjects);
        }
        // A statement needs a subject, so an empty standard output counts if there is nothing else.
        if (outcome.stdout().isPresent() || subjects.isEmpty()) {
            subjects.put("stdout", sha256(outcome.stdout()));
        }
        return InTotoExport.write(
                root, node.capsules.fetch(result.job(), List.of()), vouching, subjects, node.envelopes);
    }

    /// Directories count too, because a few blocks can repeat one directory without end.
    ///
    /// @param listed the entries before this directory
    /// @return the entries up to its end
    private int addFiles(String path, Cid directory, int depth, int listed, SortedMap<String, String> subjects)
            throws IOException {
        int count = listed;
        for (ContentStore.Entry entry : content.list("/ipfs/" + directory)) {
            if (depth > MAX_DEPTH || ++count > MAX_ENTRIES) {
                throw new IOException("An in-toto statement is limited to %d files and directories, %d levels deep."
                        .formatted(MAX_ENTRIES, MAX_DEPTH));
            }
            String name = path + "/" + entry.name();
            switch (entry.type()) {
                case FILE -> subjects.put(name, sha256(Optional.of(entry.cid())));
                case DIRECTORY -> count = addFiles(name, entry.cid(), depth + 1, count, subjects);
                case SYMLINK -> {}
            }
        }
        return count;
    }

    private String sha256(Optional<Cid> file) throws IOException {
        try (InputStream in = file.isPresent() ? content.open("/ipfs/" + file.get()) : InputStream.nullInputStream()) {
            MessageDigest digest = Sha256.start();
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return Sha256.finish(digest);
        }
    }
}
