package network.mycelium.libp2p.provider.command;

import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `p2p:` this node among its peers. They are there in a node that is not on the network too; [NetworkAccess] tells
/// why it is not.
@Component(service = CommandGroup.class)
public final class PeerCommands implements CommandGroup {
    private static final ValueType PEER = parsedBy(PeerId::parse);
    private static final String EXAMPLE_PEER = "12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA";

    // Both come when the node is on the network, and go when it leaves it.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Host host;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile PubSub pubSub;

    @Override
    public CommandList commands() {
        return CommandList.of(
                "p2p",
                read("peers", "List the connected peers")
                        .option("--all", "List all known peers instead")
                        .answers("[peer, address, direction, security, streams:integer, since:time, agent] | [peer, "
                                + "connected:flag, certified:flag, addresses:texts, agent]")
                        .example("--all")
                        .runs(a -> a.has("--all") ? peers().known() : peers().connected()),
                read("peer", "Show the addresses and protocols of a peer")
                        .argument("PEER", PEER, "The peer ID")
                        .answers("{peer, connected:flag, agent, last seen:time?, addresses:texts, certified:flag, "
                                + "protocols:texts}")
                        .example(EXAMPLE_PEER)
                        .runs(a -> peers().info(a)),
                Command.named("connect", "Connect to a peer")
                        .argument("PEER", "A multiaddress that ends in /p2p/PEER, or the ID of a known peer")
                        .access(Access.STANDARD)
                        .answers("text")
                        .example("/ip4/192.0.2.7/tcp/4001/p2p/" + EXAMPLE_PEER)
                        .runs(a -> peers().connect(a)),
                Command.named("check", "Test whether a node answers at an address")
                        .argument(
                                "ADDRESS",
                                parsedBy(Multiaddr::parse),
                                "The multiaddress to dial, even if the node is already connected")
                        .access(Access.STANDARD)
                        .answers("text")
                        .example("/ip4/192.0.2.7/tcp/4001")
                        .runs(a -> peers().check(a.get("ADDRESS", Multiaddr.class))),
                Command.named("disconnect", "Close the connections to a peer")
                        .argument("PEER", PEER, "The peer ID")
                        .answers("text")
                        .example(EXAMPLE_PEER)
                        .runs(a -> peers().disconnect(a.get("PEER", PeerId.class))),
                Command.named("ping", "Measure the round-trip time to a peer")
                        .argument("PEER", PEER, "The peer ID")
                        .option("--count N", integer(1, 100).orElse(3), "Number of pings")
                        .access(Access.LIMITED)
                        .answers("[ping:integer, milliseconds:number]")
                        .example(EXAMPLE_PEER + " --count 5")
                        .runs(a -> peers().ping(a)),
                read("protocols", "List the protocols that this node or a peer supports")
                        .argument("[PEER]", PEER, "The peer ID. Default: this node")
                        .answers("[protocol]")
                        .example(EXAMPLE_PEER)
                        .runs(a -> peers().protocols(a)),
                read("addresses", "List the addresses on which this node listens")
                        .answers("[address]")
                        .runs(a -> peers().addresses()),
                read("bandwidth", "Show the bytes sent and received on each connection")
                        .answers("[peer, bytes in:integer, bytes out:integer, since:time]")
                        .runs(a -> peers().bandwidth()),
                read("limits", "Show the usage of each libp2p resource limit")
                        .answers("[scope, resource, used:integer, limit:integer, refused:integer]")
                        .runs(a -> peers().limits()),
                read("topics", "List the gossip topics that this node subscribes to")
                        .answers(
                                "[topic, mesh:integer, peers:integer, delivered:integer, duplicates:integer, rejected:integer]")
                        .runs(a -> peers().topics()),
                read("scores", "List the gossip scores of peers")
                        .answers("[peer, score:number]")
                        .runs(a -> peers().scores()),
                Command.named("publish", "Publish a message on a gossip topic")
                        .argument("TOPIC", "The topic")
                        .argument("TEXT", "The message")
                        .usesKey()
                        .example("news 'Hello, peers'")
                        .runs(a -> peers().publish(a)),
                Command.named("follow", "Print the messages of a gossip topic as they arrive")
                        .alias("subscribe")
                        .argument("TOPIC", "The topic")
                        .option(
                                "--timeout|--seconds DURATION",
                                duration(ChronoUnit.SECONDS).between("1s", "1d").orElse("60s"),
                                "Stop after this time")
                        .option("--count N", integer(1), "Stop after this many messages")
                        .access(Access.LIMITED)
                        .example("news --timeout 5m")
                        .runs((a, out) -> peers().follow(a, out)));
    }

    private static CommandBuilder read(String name, String summary) {
        return Command.named(name, summary).access(Access.READ_ONLY);
    }

    static boolean has(String command) {
        return new PeerCommands().commands().commands().stream().anyMatch(one -> one.hasName(command));
    }

    private Peers peers() {
        Host there = host;
        PubSub gossip = pubSub;
        if (there == null || gossip == null) {
            throw new IllegalStateException("This node is not on the network. See `node health`.");
        }
        return new Peers(there, gossip);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        Host there = host;
        PubSub gossip = pubSub;
        if (there == null || gossip == null) {
            return List.of();
        }
        return switch (kind) {
            case "PEER" ->
                there.peers().stream().map(peer -> peer.id().toString()).toList();
            case "TOPIC" -> gossip.topics().stream().map(topic -> topic.name()).toList();
            default -> List.of();
        };
    }
}
