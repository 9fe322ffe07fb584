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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `ipfs:` commands on pins, replicas and this node's block store.
@Component
public final class KeepCommands implements CommandGroup {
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
                        pinCommand(),
                        CidPage.declare(Command.named("replicas", "List the pins of the network with their replicas")
                                        .option("--of|--member MEMBER", "List only the pins of this member"))
                                .topic("Pins and replicas")
                                .access(Access.READ_ONLY)
                                .answers("[cid, name, kept:integer, wanted:integer, nodes:texts, class, "
                                        + "owners:texts, state, reason]")
                                .example("--of birch")
                                .runs(this::replicas),
                        Command.named("why", "Show where each replica of a pin is, and why")
                                .alias("explain")
                                .topic("Pins and replicas")
                                .argument("CID", Words.CID, "The pinned root")
                                .access(Access.READ_ONLY)
                                .answers("[node, state, why]")
                                .example("bafkqaaa")
                                .runs(a -> why(Words.cid(a))),
                        Command.named("stat", "Show this node's storage usage, or the metadata of a file")
                                .argument("[PATH]", Words.CONTENT, Words.CONTENT_HELP)
                                .access(Access.READ_ONLY)
                                .answers(
                                        "{blocks:integer, bytes:integer, quota:integer, free:integer, pins:integer, ...} | "
                                                + "{path, cid, type, bytes:integer, bytes with all below:integer, "
                                                + "links:integer, mode:text?, modified:time?, pinned:flag}")
                                .example("bafkqaaa")
                                .runs(a -> a.has("PATH") ? stat(Words.path(a, node)) : stat()),
                        Command.named("gc", "Remove all unpinned blocks").runs(_ -> collect()),
                        Command.named("scrub", "Verify all blocks, and repair corrupt ones from peers")
                                .alias("verify")
                                .runs((a, out) -> scrub(new Progress(a, out))),
                        Command.named("peers", "List the peers that this node exchanges blocks with")
                                .access(Access.READ_ONLY)
                                .answers("[peer, sent:integer, received:integer, wants:integer]")
                                .runs(_ -> peers()))
                .topic("Storage");
    }

    private Command pinCommand() {
        return Command.named("pin", "Add, remove or list pins")
                .topic("Pins and replicas")
                .details("A pin protects content from garbage collection.")
                .subcommand(Command.named("add", "Download content and pin it")
                        .argument("PATH", Words.CONTENT, Words.CONTENT_HELP)
                        .option("--name NAME", "A name for the pin")
                        .option("--direct", "Pin only this block, not the blocks that it links to")
                        .example("bafkqaaa --name site")
                        .runs(this::pin))
                .subcommand(Command.named("rm", "Remove pins")
                        .alias("remove")
                        .argument("[CID]", Words.CID, "The pinned root; required without --of")
                        .option("--all", "Remove the pins of all members on this CID")
                        .option("--of|--member MEMBER", "Remove all pins of this revoked member")
                        .option("--yes", "Do not ask for confirmation with --all or --of")
                        .example("bafkqaaa")
                        .runs((a, out) -> new Unpinning(node.store().pins(), replicas, a, out).run()))
                .subcommand(CidPage.declare(Command.named("ls", "List the pins of this node"))
                        .alias("list")
                        .argument("[CID]", Words.CID, "Show only this pin")
                        .example("--limit 20")
                        .runs(this::list))
                .build();
    }

    private Object pin(Arguments a, PrintStream out) throws IOException {
        ContentPath path = Words.path(a, node);
        var progress = new Progress(a, out);
        Cid cid;
        try (Reading reading = node.content().read(node.patience())) {
            cid = reading.find(path);
            node.content()
                    .pin(
                            cid,
                            a.option("--name", ""),
                            !a.has("--direct"),
                            node.patience(),
                            block -> progress.bytes(block.data().length));
        }
        return new Shown("Pinned %s.".formatted(cid), Map.of("cid", cid.toString()));
    }

    private Object list(Arguments a) {
        var page = new CidPage<Pin>(a);
        if (a.has("CID")) {
            node.store().pins().of(Words.cid(a)).ifPresent(pin -> page.offer(pin.root(), pin));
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
            throw new IOException("%d of %d blocks are corrupt, and no peer provided %d of them: %s%s"
                    .formatted(
                            result.damaged(),
                            result.blocks(),
                            result.lost().size(),
                            result.lost().stream()
                                    .limit(10)
                                    .map(Scrubbed.Lost::cid)
                                    .toList(),
                            " Retry when more nodes are reachable."));
        }
        return new Shown(
                "%d blocks, %s: %s"
                        .formatted(
                                result.blocks(),
                                Sizes.text(result.bytes()),
                                result.damaged() == 0
                                        ? "all are intact."
                                        : "%d were corrupt and are repaired.".formatted(result.damaged())),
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
                : node.store().pins().isKept(cid)
                        ? "below a pin"
                        : "not pinned: the next garbage collection removes it";
        return Table.of("node", "state", "why").row("this one", "kept", why);
    }
}
