package network.mycelium.capsules.provider.capsule;

import static network.mycelium.capsules.provider.capsule.CapsuleRows.FIELDS;
import static network.mycelium.capsules.provider.capsule.CapsuleRows.ID_HELP;
import static network.mycelium.capsules.provider.capsule.CapsuleRows.LIMIT;
import static network.mycelium.capsules.provider.capsule.CapsuleRows.SOME_ID;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands that query and sync capsules of any kind.
@Component
public final class LineageCommands implements CommandGroup {
    private final CapsuleNode node;
    private final ContentStore content;
    private final CapsuleRows rows;

    @Activate
    public LineageCommands(@Reference CapsuleComponent component, @Reference ContentStore content) {
        this(component.node, content);
    }

    LineageCommands(CapsuleNode node, ContentStore content) {
        this.node = node;
        this.content = content;
        this.rows = new CapsuleRows(node);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "lineage",
                        Command.named("of", "Show the programs, runners and inputs that produced a file")
                                .argument("FILE", ValueType.PATH, "A file or directory, or a CID")
                                .answers("[subject, content, capsule, kind, source, signers:texts, inputs:texts]")
                                .access(Access.STANDARD)
                                .example("result/counts.json")
                                .runs(this::origin),
                        Command.named("show", "Show a capsule")
                                .argument("ID", ID_HELP)
                                .answers("{" + FIELDS + ", body:record}")
                                .access(Access.STANDARD)
                                .example(SOME_ID)
                                .runs(a -> rows.details(node.named(a.text("ID")))),
                        listing("ancestors", "List the capsules that a capsule derives from, nearest first", "ID")
                                .runs(a -> rows.list(node.lineage.ancestors(id(a), limit(a) + 1), limit(a))),
                        listing("descendants", "List the capsules that derive from a capsule, nearest first", "ID")
                                .runs(a -> rows.list(node.lineage.descendants(id(a), limit(a) + 1), limit(a))),
                        listing(
                                        "graph",
                                        "List a capsule with its ancestors and descendants, or the latest capsules",
                                        "[ID]")
                                .runs(this::graph),
                        Command.named("sync", "Download the capsules that other members have and this node lacks")
                                .argument("[NODE]", "A member. Default: those that this node syncs with")
                                .option("--full", "Compare all capsules, and not only those since the last sync")
                                .answers("[node, received:integer, refused:integer, problem]")
                                .example("oak --full")
                                .runs(this::sync))
                .topic(CapsuleRows.TOPIC);
    }

    private static CommandBuilder listing(String name, String summary, String argument) {
        return Command.named(name, summary)
                .argument(argument, ID_HELP)
                .option("--limit N", LIMIT, "The most capsules to list")
                .answers("[" + FIELDS + "]")
                .access(Access.READ_ONLY)
                .example(SOME_ID + " --limit 20");
    }

    private Cid id(Arguments a) throws CapsuleException {
        return node.named(a.text("ID")).id();
    }

    private static int limit(Arguments a) {
        return a.number("--limit");
    }

    private Shown graph(Arguments a) throws CapsuleException {
        int limit = limit(a);
        if (!a.has("ID")) {
            return rows.list(node.store.newest(limit + 1).toList(), limit);
        }
        Capsule centre = node.named(a.text("ID"));
        List<Capsule> ancestors = node.lineage.ancestors(centre.id(), limit);
        List<Capsule> descendants = node.lineage.descendants(centre.id(), limit);
        // Alternating keeps both directions in a list that is cut.
        List<Capsule> around = new ArrayList<>(List.of(centre));
        for (int i = 0; i < Math.max(ancestors.size(), descendants.size()); i++) {
            for (List<Capsule> side : List.of(ancestors, descendants)) {
                if (i < side.size()) {
                    around.add(side.get(i));
                }
            }
        }
        return rows.list(around, limit);
    }

    private Shown origin(Arguments a) throws IOException, CommandException {
        Path path = a.file("FILE");
        String name = Objects.toString(path.getFileName(), path.toString());
        Cid target = Files.exists(path) ? content.cidOf(path) : parseCid(path, name);
        List<Origins.Step> steps =
                new Origins(node, content).trace(Files.isDirectory(path) ? name + "/" : name, target);
        if (steps.isEmpty()) {
            throw new CommandException(
                    1,
                    "No task or version on this node produced %s (%s). It was changed, or has another source."
                            .formatted(name, target));
        }
        String text = steps.stream().map(step -> TerminalText.line(step.text())).collect(Collectors.joining("\n"));
        return new Shown(text, steps.stream().map(LineageCommands::fields).toList());
    }

    private static Cid parseCid(Path path, String name) throws IOException {
        try {
            return Cid.parse(name);
        } catch (IllegalArgumentException e) {
            throw new IOException("%s does not exist, and is not a CID.".formatted(path), e);
        }
    }

    private static Map<String, Object> fields(Origins.Step step) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("subject", step.subject());
        fields.put("content", step.content().toString());
        fields.put("capsule", step.capsule().id().toString());
        fields.put("kind", step.capsule().body().kind());
        fields.put("source", step.source());
        fields.put("signers", step.signers());
        fields.put("inputs", step.inputs());
        return fields;
    }

    private Table sync(Arguments a) throws InterruptedException, CommandException {
        List<PeerId> peers = a.has("NODE")
                ? List.of(node.signers.identity().named(a.text("NODE")).peer())
                : node.sync.partners();
        Table table = Table.of("node", "received", "refused", "problem");
        List<String> problems = new ArrayList<>();
        for (PeerId peer : peers) {
            try {
                CapsuleSync.Progress progress = node.sync.pull(peer, a.has("--full"));
                table.row(node.signers.name(peer), progress.received, progress.refused, "");
            } catch (IOException e) {
                table.row(node.signers.name(peer), 0, 0, String.valueOf(e.getMessage()));
                problems.add("%s: %s.".formatted(node.signers.name(peer), e.getMessage()));
            }
        }
        if (problems.size() == peers.size()) {
            throw new CommandException(
                    1, ("No member was available for a sync. " + String.join(" ", problems)).strip());
        }
        return table;
    }
}
