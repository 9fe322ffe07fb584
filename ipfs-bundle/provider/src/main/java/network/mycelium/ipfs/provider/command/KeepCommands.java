package network.mycelium.ipfs.provider.command;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.ipfs.provider.Replicas.Pinned;
import network.mycelium.ipfs.store.Collected;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.ipfs.store.Scrubbed;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `ipfs:` what this node keeps, with whom it shares it, and where else it is.
@Component
public final class KeepCommands implements CommandGroup {
    /// The options that each form of `pin` takes.
    private static final Map<String, List<String>> PIN_OPTIONS = Map.of(
            "add", List.of("--name", "--direct"),
            "rm", List.of("--all", "--of", "--yes"),
            "ls", List.of("--limit", "--after"));

    private final IpfsNode node;

    // Only in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Replicas replicas;

    @Activate
    public KeepCommands(@Reference IpfsNode node) {
        this.node = node;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        List.of(
                                Command.of(
                                                "pin",
                                                "add PATH [--name NAME] [--direct] | rm CID [--all] [--yes]"
                                                        + " | rm --of MEMBER [--yes]"
                                                        + " | ls [CID] [--limit N] [--after CID]",
                                                "Add, remove or list pins; --direct: without what is below it;"
                                                        + " --all: the pins of all members;"
                                                        + " --of: all pins of a revoked member",
                                                1,
                                                2)
                                        .with(
                                                List.of("--direct", "--all", "--yes"),
                                                List.of("--name", "--of", "--limit", "--after")),
                                Command.of(
                                        "stat", "[PATH]", "What this node keeps and may keep, or what a file is", 0, 1),
                                Command.of("gc", "", "Remove the blocks that nothing keeps", 0, 0),
                                Command.of("scrub", "", "Read and check all blocks; others give what is damaged", 0, 0),
                                Command.of("peers", "", "With whom blocks are exchanged", 0, 0),
                                Command.of(
                                                "replicas",
                                                "[--of MEMBER] [--limit N] [--after CID]",
                                                "List the pins of the network with their replicas",
                                                0,
                                                0)
                                        .valued("--of", "--limit", "--after"),
                                Command.of("why", "CID", "Where each replica is, and why there", 1, 1)))
                .allow(Access.READ_ONLY, "stat", "peers", "replicas", "why")
                .answers(
                        "{blocks:integer, bytes:integer, quota:integer, free:integer, pins:integer, ...} | "
                                + "{path, cid, type, bytes:integer, bytes with all below:integer, links:integer, "
                                + "mode:text?, modified:time?, pinned:flag}",
                        "stat")
                .answers("[peer, sent:integer, received:integer, wants:integer]", "peers")
                .answers(
                        "[cid, name, kept:integer, wanted:integer, nodes:texts, class, owners:texts, state, reason]",
                        "replicas")
                .answers("[node, state, why]", "why");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "pin" -> pins(a, out);
            case "stat" -> a.words().isEmpty() ? stat() : stat(Words.path(a, 0));
            case "gc" -> collect();
            case "scrub" -> scrub(new Progress(a, out));
            case "peers" -> peers();
            case "replicas" -> replicas(a);
            case "why" -> why(Words.cid(a, 0));
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    private Object pin(Arguments a) throws IOException {
        ContentPath path = Words.path(a, 1);
        Cid cid;
        try (Reading reading = node.content().read(node.patience())) {
            cid = reading.find(path);
            node.content().pin(cid, a.option("--name", ""), !a.has("--direct"), node.patience());
        }
        return new Shown("%s is kept.".formatted(cid), Map.of("cid", cid.toString()));
    }

    private Object pins(Arguments a, PrintStream out) throws IOException {
        String form = a.word(0);
        if (!PIN_OPTIONS.containsKey(form)) {
            throw new UsageException("Pins know add, rm and ls, not %s.".formatted(form));
        }
        PIN_OPTIONS.forEach((other, options) -> options.stream()
                .filter(option -> !other.equals(form) && a.has(option))
                .forEach(option -> {
                    throw new UsageException("%s is an option of `ipfs pin %s`.".formatted(option, other));
                }));
        return switch (form) {
            case "add" -> pin(a);
            case "rm" -> new Unpinning(node.store().pins(), replicas, a, out).run();
            default -> list(a);
        };
    }

    private Object list(Arguments a) {
        var page = new CidPage<Pin>(a);
        if (a.words().size() > 1) {
            node.store().pins().of(Words.cid(a, 1)).ifPresent(pin -> page.offer(pin.root(), pin));
        } else {
            node.store().pins().forEach(pin -> {
                page.offer(pin.root(), pin);
                return true;
            });
        }
        return page.show(Table.of("cid", "kind", "name"), pin ->
                new Object[] {pin.root(), pin.recursive() ? "recursive" : "direct", pin.name()});
    }

    private Object stat() {
        long bytes = node.blocks().bytes();
        long quota = node.blocks().quota();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("blocks", node.blocks().count());
        values.put("bytes", bytes);
        values.put("quota", quota);
        values.put("free", Math.max(0, quota - bytes));
        values.put("pins", count());
        Replicas network = replicas;
        if (network != null) {
            Replicas.Overview overview = network.overview();
            values.put("replicated", overview.roots());
            values.put("replicas missing", overview.missing());
        }
        return Table.single(values);
    }

    private long count() {
        var count = new AtomicLong();
        node.store().pins().forEach(pin -> count.incrementAndGet() > 0);
        return count.get();
    }

    private Object stat(ContentPath path) throws IOException {
        try (Reading reading = node.content().read(node.patience())) {
            Cid cid = reading.find(path);
            return FileCommands.show(
                    path, reading.stat(cid), node.store().pins().isKept(cid));
        }
    }

    private Object collect() throws IOException {
        Collected gone = node.store().collect();
        return new Shown(
                "%d blocks were removed, %s.".formatted(gone.blocks(), Sizes.text(gone.bytes())),
                Map.of("blocks", gone.blocks(), "bytes", gone.bytes()));
    }

    private Object scrub(Progress progress) throws IOException {
        Scrubbed result;
        try (Session others = node.exchange().open(node.patience())) {
            result = node.store().scrub(Optional.of(others), soFar -> {
                progress.tell("%d blocks, %s".formatted(soFar.blocks(), Sizes.text(soFar.bytes())));
                return !Thread.currentThread().isInterrupted();
            });
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the scrub was interrupted after %d blocks".formatted(result.blocks()));
        }
        if (!result.lost().isEmpty()) {
            throw new IOException("%d of %d blocks are damaged, and nobody gave %d of them: %s%s"
                    .formatted(
                            result.damaged(),
                            result.blocks(),
                            result.lost().size(),
                            result.lost().stream()
                                    .limit(10)
                                    .map(Scrubbed.Lost::cid)
                                    .toList(),
                            " Try again when more of the network is there."));
        }
        return new Shown(
                "%d blocks, %s: %s"
                        .formatted(
                                result.blocks(),
                                Sizes.text(result.bytes()),
                                result.damaged() == 0
                                        ? "all are well."
                                        : "%d were damaged, and are whole again.".formatted(result.damaged())),
                Map.of("blocks", result.blocks(), "bytes", result.bytes(), "repaired", result.damaged()));
    }

    private Object peers() {
        Table table = Table.of("peer", "sent", "received", "wants");
        node.exchange()
                .partners()
                .forEach(peer -> table.row(
                        peer.peer(), peer.sent(), peer.received(), peer.wants().size()));
        return table;
    }

    /// Empty outside of a network.
    private Object replicas(Arguments a) {
        var page = new CidPage<Pinned>(a);
        Replicas network = replicas;
        if (network != null) {
            List<Pinned> all = a.has("--of") ? network.pinsOf(a.option("--of", "")) : network.pins();
            all.forEach(pin -> page.offer(pin.root(), pin));
        }
        return page.show(
                Table.of("cid", "name", "kept", "wanted", "nodes", "class", "owners", "state", "reason"),
                pin -> new Object[] {
                    pin.root(),
                    node.store().pins().of(pin.root()).map(Pin::name).orElse(""),
                    pin.nodes().size(),
                    pin.wanted(),
                    pin.nodes(),
                    pin.storage(),
                    pin.owners(),
                    pin.state().text(),
                    pin.reason()
                });
    }

    private Object why(Cid cid) throws IOException {
        Replicas network = replicas;
        if (network == null) {
            return here(cid);
        }
        List<Replicas.Replica> all = network.of(cid);
        if (all.isEmpty()) {
            return here(cid);
        }
        Table table = Table.of("node", "state", "why");
        all.forEach(one -> table.row(one.node(), one.state(), one.why()));
        return table;
    }

    /// What is known without a network.
    private Table here(Cid cid) throws IOException {
        if (!node.store().has(cid)) {
            throw new IOException("This node does not have %s, and no member pins it.".formatted(cid));
        }
        String why = node.store().pins().of(cid).isPresent()
                ? "pinned here"
                : node.store().pins().isKept(cid) ? "below a pin" : "not pinned: it goes with the next garbage";
        return Table.of("node", "state", "why").row("this one", "kept", why);
    }
}
