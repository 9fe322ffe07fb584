package network.mycelium.mycorrhiza.provider.mesh.topology;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.NetworkMap;
import network.mycelium.mycorrhiza.mesh.NetworkPath;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.Topology;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `topology` commands.
@Component
public final class TopologyCommands implements CommandGroup {
    private static final String MEMBER = "A member's name or peer ID";

    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Topology topology;

    @Activate
    public TopologyCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "topology",
                Command.named("map", "List the members that run the mesh, with their neighbours (experimental)")
                        .access(Access.READ_ONLY)
                        .answers("[member, node_type, region, links:integer, max_connections:integer, interests:texts,"
                                + " neighbours:texts]")
                        .runs(_ -> map()),
                Command.named("links", "List the links that both ends confirm (experimental)")
                        .access(Access.READ_ONLY)
                        .answers("[members:texts, milliseconds:number, strength, utilization:number, delivery:number]")
                        .runs(_ -> links()),
                Command.named("card", "Show the card of a member (experimental)")
                        .argument("[MEMBER]", MEMBER + "; this node by default")
                        .access(Access.READ_ONLY)
                        .answers("{member, node_id, node_type, region, datacenter, cpu_cores:number,"
                                + " cpu_utilization:number, gpu_cards:integer, ram_gb:number, ram_usage:number,"
                                + " storage_gb:number, storage_usage:number, storage_type, access_speed:integer,"
                                + " max_connections:integer, specializations:texts, interests:texts,"
                                + " neighbours:texts}")
                        .example("oak")
                        .runs(this::card),
                Command.named("paths", "List the eight shortest paths to a member, the best first (experimental)")
                        .argument("MEMBER", MEMBER)
                        .option("--from MEMBER", "The start of the paths; this node by default")
                        .access(Access.READ_ONLY)
                        .answers("[score:number, hops:integer, milliseconds:number, bandwidth_score:number,"
                                + " utilization_score:number, compatibility_score:number, path:texts]")
                        .example("ash --from oak")
                        .runs(this::paths),
                Command.named("health", "Show the health of the network, and its weakest term (experimental)")
                        .access(Access.READ_ONLY)
                        .answers("{overall_health:number, weakest, reason, advice, connectivity:number,"
                                + " redundancy:number, latency:number, throughput:number, resource_utilization:number,"
                                + " trust_distribution:number, information_flow_rate:number, load_balance:number}")
                        .runs(_ -> health()),
                Command.named("status", "Show the numbers of members, links, requests and offers (experimental)")
                        .access(Access.READ_ONLY)
                        .answers("{local_node_id, network_size:integer, active_connections:integer,"
                                + " connection_health_avg:number, active_requests:integer, active_offers:integer}")
                        .runs(_ -> status()),
                Command.named("connect", "Connect to a member with an additional link (experimental)")
                        .argument("MEMBER", MEMBER)
                        .example("ash")
                        .runs(this::connect));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("MEMBER") || kind.equals("--from")
                ? identity.members().stream().map(Member::name).toList()
                : List.of();
    }

    private Topology topology() {
        return NetworkIdentity.needed(topology);
    }

    private String name(PeerId peer) {
        return identity.member(peer).map(Member::name).orElseGet(peer::toString);
    }

    /// The card of a named member, or this node's for an empty name.
    private NodeCard card(String member) {
        Topology mesh = topology();
        return member.isEmpty()
                ? mesh.card()
                : mesh.card(identity.named(member).peer())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "%s is not on the map: it is unreachable or runs no mesh. See `topology map`."
                                        .formatted(member)));
    }

    private static double rounded(double value) {
        return Math.round(value * 100) / 100.0;
    }

    private static double millis(Duration time) {
        return rounded(time.toNanos() / 1e6);
    }

    private Table map() {
        NetworkMap map = topology().map();
        Map<PeerId, List<String>> neighbours = new HashMap<>();
        for (NetworkMap.Edge link : map.links()) {
            neighbours.computeIfAbsent(link.from(), _ -> new ArrayList<>()).add(name(link.to()));
            neighbours.computeIfAbsent(link.to(), _ -> new ArrayList<>()).add(name(link.from()));
        }
        Table table = Table.of("member", "node_type", "region", "links", "max_connections", "interests", "neighbours");
        for (NodeCard card : map.nodes()) {
            List<String> linked = neighbours.getOrDefault(card.node(), List.of()).stream()
                    .sorted()
                    .toList();
            table.row(
                    name(card.node()),
                    card.type().text(),
                    card.location().region(),
                    linked.size(),
                    card.maxConnections(),
                    card.interests(),
                    linked);
        }
        return sorted(table);
    }

    private static Table sorted(Table table) {
        table.rows().sort(Comparator.comparing(row -> row.getFirst().toString()));
        return table;
    }

    private Table links() {
        Table table = Table.of("members", "milliseconds", "strength", "utilization", "delivery");
        for (NetworkMap.Edge link : topology().map().links()) {
            List<String> ends =
                    Stream.of(link.from(), link.to()).map(this::name).sorted().toList();
            table.row(
                    ends,
                    millis(link.roundTrip()),
                    link.strength().text(),
                    rounded(link.utilization()),
                    rounded(link.delivery()));
        }
        return sorted(table);
    }

    private Table card(Arguments arguments) {
        NodeCard card = card(arguments.word(0, ""));
        NodeCard.Capacities has = card.capacities();
        double gib = 1 << 30;
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("member", name(card.node()));
        values.put("node_id", card.node().toString());
        values.put("node_type", card.type().text());
        values.put("region", card.location().region());
        values.put("datacenter", card.location().datacenter());
        values.put("cpu_cores", has.milliCpus() / 1000.0);
        values.put("cpu_utilization", rounded(has.cpuUsage()));
        values.put("gpu_cards", has.gpus());
        values.put("ram_gb", rounded(has.memoryBytes() / gib));
        values.put("ram_usage", rounded(has.memoryUsage()));
        values.put("storage_gb", rounded(has.storageBytes() / gib));
        values.put("storage_usage", rounded(has.storageUsage()));
        values.put("storage_type", has.storageType());
        values.put("access_speed", has.storageSpeed());
        values.put("max_connections", card.maxConnections());
        values.put("specializations", card.specializations());
        values.put("interests", card.interests());
        values.put(
                "neighbours",
                card.links().stream().map(link -> name(link.peer())).sorted().toList());
        return Table.single(values);
    }

    private Table paths(Arguments arguments) {
        PeerId from = card(arguments.option("--from", "")).node();
        PeerId to = card(arguments.text("MEMBER")).node();
        if (from.equals(to)) {
            throw new IllegalArgumentException("Both ends are %s: name two different members.".formatted(name(to)));
        }
        Table table = Table.of(
                "score", "hops", "milliseconds", "bandwidth_score", "utilization_score", "compatibility_score", "path");
        for (NetworkPath path : topology().paths(from, to)) {
            table.row(
                    rounded(path.score()),
                    path.hops(),
                    millis(path.roundTrip()),
                    rounded(path.bandwidthScore()),
                    rounded(path.utilizationScore()),
                    rounded(path.compatibilityScore()),
                    path.nodes().stream().map(this::name).toList());
        }
        return table;
    }

    private Shown health() {
        NetworkHealth health = topology().health();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("overall_health", rounded(health.overall()));
        values.put("weakest", health.weakest().text());
        values.put("reason", health.reason());
        values.put("advice", health.advice());
        Table terms = Table.of("term", "score", "weight");
        health.terms().forEach((term, score) -> {
            values.put(term.text(), rounded(score));
            terms.row(term.text(), twoDigits(score), twoDigits(term.weight()));
        });
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("overall", twoDigits(health.overall()));
        summary.put(
                "weakest",
                "%s %s: %s"
                        .formatted(
                                health.weakest().text(),
                                twoDigits(health.terms().get(health.weakest())),
                                health.reason()));
        if (!health.advice().isEmpty()) {
            summary.put("advice", health.advice());
        }
        return new Shown(Table.single(summary).text() + "\n\n" + terms.text(), values);
    }

    private static String twoDigits(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    private Table status() {
        Map<String, Object> values = topology().status().toMap();
        values.replaceAll((_, value) -> value instanceof Double share ? (Object) rounded(share) : value);
        return Table.single(values);
    }

    private String connect(Arguments arguments) throws IOException {
        Topology mesh = topology();
        Member member = identity.named(arguments.text("MEMBER"));
        if (member.peer().equals(mesh.card().node())) {
            throw new IllegalArgumentException("%s is this node: name another member.".formatted(member.name()));
        }
        if (!mesh.connect(List.of(member.peer()))) {
            throw new IOException(("No link to %s: it is unreachable or runs no mesh, or one end has reached"
                            + " max.connections. See `topology map`.")
                    .formatted(member.name()));
        }
        return "Linked to %s.".formatted(member.name());
    }
}
