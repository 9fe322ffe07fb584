package network.mycelium.capsules.provider.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.capsules.provider.capsule.CapsuleRows.FIELDS;
import static network.mycelium.capsules.provider.capsule.CapsuleRows.LIMIT;
import static network.mycelium.capsules.provider.capsule.CapsuleRows.SOME_ID;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.identity.Member;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands for the versions of named files.
@Component
public final class VersionCommands implements CommandGroup {
    private static final String VERSION = FIELDS + ", name, content, action, contributor, status, message";
    private static final String NAME_HELP = "The name under which the versions are recorded";

    private final CapsuleNode node;
    private final ContentStore content;
    private final CapsuleRows rows;
    private final Versions versions;
    /// Keeps a failed commit from unpinning what another one has just added.
    private final ReentrantLock committing = new ReentrantLock();

    @Activate
    public VersionCommands(@Reference CapsuleComponent component, @Reference ContentStore content) {
        this(component.node, content);
    }

    VersionCommands(CapsuleNode node, ContentStore content) {
        this.node = node;
        this.content = content;
        this.rows = new CapsuleRows(node);
        this.versions = new Versions(node);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "lineage",
                        commitCommand(),
                        Command.named("list", "List the names that have versions")
                                .option("--limit N", LIMIT, "The most names to list")
                                .answers("[name, head, heads:integer, status, time:time]")
                                .access(Access.READ_ONLY)
                                .example("--limit 20")
                                .runs(this::list),
                        Command.named("log", "List the versions of a name, each before its parents")
                                .argument("NAME", NAME_HELP)
                                .option("--limit N", LIMIT, "The most versions to list")
                                .answers("[" + VERSION + ", head:flag]")
                                .access(Access.READ_ONLY)
                                .example("notes")
                                .runs(this::log),
                        Command.named("restore", "Write the content of a version to a new file or directory")
                                .argument("NAME", NAME_HELP)
                                .argument("FILE", ValueType.PATH, "The destination")
                                .option("--version ID", "The version. Default: the latest")
                                .answers("{" + VERSION + "}")
                                .example("notes old.txt --version " + SOME_ID)
                                .runs(this::restore),
                        Command.named("mark", "Change the status of a name. Only an active name accepts commits")
                                .argument("NAME", NAME_HELP)
                                .argument("STATUS", ValueType.keyword(VersionBody.Status.class), "The new status")
                                .answers("[" + VERSION + "]")
                                .usesKey()
                                .example("notes locked")
                                .runs(this::mark),
                        Command.named("unpin", "Release this node's copies of the content of a name's versions")
                                .argument("NAME", NAME_HELP)
                                .option("--yes", Confirmation.YES_HELP)
                                .example("notes")
                                .runs(this::unpin))
                .topic(CapsuleRows.TOPIC);
    }

    private Command commitCommand() {
        return Command.named("commit", "Record a file or directory as the next version of a name")
                .argument("NAME", NAME_HELP)
                .argument("FILE", ValueType.PATH, "The file or directory")
                .option("--message TEXT", "A description of the change")
                .option("--contributor NAME", "Who made the change. Default: this node's name")
                .option("--parent ID...", "A capsule that it derives from. A version of NAME replaces the latest one")
                .option("--merge", "Join all branches of a fork")
                .answers("{" + VERSION + "}")
                .usesKey()
                .example("notes notes.txt --message 'First draft'")
                .runs(this::commit);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAME") ? node.lineage.names(1000) : List.of();
    }

    private ContentHolder holder(String name) {
        return content.holder("lineage/" + Multihash.digest(Multicodec.SHA2_256, name.getBytes(UTF_8)));
    }

    private String contributor() {
        PeerId self = node.signers.self();
        return node.signers.identity().member(self).map(Member::name).orElse("");
    }

    private Map<String, Object> row(Capsule version) {
        Map<String, Object> row = rows.row(version);
        row.putAll(CapsuleRows.version(Versions.body(version)));
        return row;
    }

    private Shown commit(Arguments a) throws IOException, CapsuleException, InterruptedException {
        List<Capsule> parents = new ArrayList<>();
        for (String id : a.all("--parent")) {
            parents.add(node.named(id));
        }
        var request = new Versions.Request(
                a.text("NAME"),
                a.option("--contributor", contributor()),
                a.option("--message", ""),
                parents,
                a.has("--merge"));
        Path file = a.file("FILE");
        if (!Files.exists(file)) {
            throw new IOException(file + " does not exist.");
        }
        committing.lockInterruptibly();
        try {
            versions.check(request);
            Versions.Committed committed = addAndCommit(request, file);
            return new Shown(describe(committed), row(committed.version()));
        } finally {
            committing.unlock();
        }
    }

    private Versions.Committed addAndCommit(Versions.Request request, Path file) throws IOException, CapsuleException {
        ContentHolder holder = holder(request.name());
        Cid added = holder.add(file);
        try {
            return versions.commit(request, added);
        } catch (CapsuleException refusal) {
            try {
                if (!versions.hasContent(request.name(), added)) {
                    holder.unpin(added);
                }
            } catch (IOException e) {
                refusal.addSuppressed(e);
            }
            throw refusal;
        }
    }

    private static String describe(Versions.Committed committed) {
        VersionBody version = Versions.body(committed.version());
        String id = Capsules.brief(committed.version().id());
        String change = version.action().equals("mark") ? BodyCodec.text(version.status()) : version.action();
        return committed.created()
                ? "Version %s of %s (%s).".formatted(id, version.name(), change)
                : "Unchanged since version %s of %s.".formatted(id, version.name());
    }

    private Shown mark(Arguments a) throws CapsuleException {
        var marked = versions.mark(a.text("NAME"), a.get("STATUS", VersionBody.Status.class), contributor());
        return new Shown(
                marked.stream().map(VersionCommands::describe).collect(Collectors.joining("\n")),
                marked.stream().map(one -> row(one.version())).toList());
    }

    private Shown list(Arguments a) {
        int limit = a.number("--limit");
        List<String> names = node.lineage.names(limit + 1);
        Table table = Table.of("name", "head", "heads", "status", "time");
        Table data = Table.of("name", "head", "heads", "status", "time");
        for (String name : names.stream().limit(limit).toList()) {
            List<Capsule> heads = node.lineage.heads(name);
            if (!heads.isEmpty()) {
                Capsule head = heads.getFirst();
                String status = BodyCodec.text(Versions.body(head).status());
                table.row(
                        name,
                        Capsules.brief(head.id()),
                        heads.size(),
                        status,
                        head.header().time());
                data.row(
                        name,
                        head.id().toString(),
                        heads.size(),
                        status,
                        head.header().time());
            }
        }
        return new Shown(CapsuleRows.text(table, names, limit), data);
    }

    private Shown log(Arguments a) throws CapsuleException {
        String name = a.text("NAME");
        int limit = a.number("--limit");
        List<Capsule> history = node.lineage.history(name, limit + 1);
        if (history.isEmpty()) {
            throw Versions.unknown(name);
        }
        List<Capsule> heads = node.lineage.heads(name);
        Table table = Table.of("version", "action", "status", "signer", "time", "message");
        List<Map<String, Object>> data = new ArrayList<>();
        for (Capsule capsule : history.stream().limit(limit).toList()) {
            VersionBody version = Versions.body(capsule);
            boolean isHead = heads.contains(capsule);
            table.row(
                    Capsules.brief(capsule.id()) + (isHead ? " (head)" : ""),
                    version.action(),
                    BodyCodec.text(version.status()),
                    node.signers.describe(capsule.signer()),
                    capsule.header().time(),
                    version.message());
            data.add(row(capsule));
            data.getLast().put("head", isHead);
        }
        return new Shown(CapsuleRows.text(table, history, limit), data);
    }

    private Shown restore(Arguments a) throws IOException, CapsuleException {
        String name = a.text("NAME");
        Capsule version = a.has("--version")
                ? node.named(a.text("--version"))
                : versions.head(name, "Choose one with --version.");
        if (!Versions.hasName(version, name)) {
            throw new CapsuleException(
                    CapsuleException.Reason.NOT_FOUND, "%s is not a version of \"%s\".".formatted(version.id(), name));
        }
        Path target = a.file("FILE");
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(target + " exists already. Choose a new name.");
        }
        content.writeTo("/ipfs/" + Versions.body(version).content(), target);
        String text = "Restored version %s of %s, signed by %s."
                .formatted(Capsules.brief(version.id()), name, node.signers.describe(version.signer()));
        return new Shown(text, row(version));
    }

    private String unpin(Arguments a, PrintStream out) throws IOException, CapsuleException, CommandException {
        String name = a.text("NAME");
        if (node.lineage.history(name, 1).isEmpty()) {
            throw Versions.unknown(name);
        }
        Confirmation.require(
                "The versions of \"%s\" will be lost, unless their content is pinned elsewhere.".formatted(name),
                a,
                out);
        holder(name).release();
        return "Unpinned the content of %s. Its capsules stay.".formatted(name);
    }
}
