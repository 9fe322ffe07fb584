package network.mycelium.nat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.nat.ReachReport.Reach;
import network.mycelium.nat.ReachReport.Row;
import network.mycelium.nat.autonat.Reachability.Verdict;
import network.mycelium.nat.relay.RelayServer;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The health check and the metrics of NAT traversal.
@Component
public final class NatMonitor implements HealthCheck, MetricSource, UnusableSettings {
    /// The reachable members have to load the component first.
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final NatNode node;
    private final Duration grace;

    @Activate
    public NatMonitor(@Reference NatService service) {
        this(service.node(), GRACE);
    }

    NatMonitor(NatNode node, Duration grace) {
        this.node = node;
        this.grace = grace;
    }

    @Override
    public String name() {
        return "nat";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        unusable()
                .forEach((key, reason) -> problems.add(new Problem(
                        "%s is not applied: %s".formatted(key, reason),
                        "Correct it with `node config %s`.".formatted(NatConfig.PID))));
        Verdict verdict = node.reachability().verdict();
        int relays = node.reservations().held().size();
        if (node.needsRelay()
                && relays == 0
                && verdict != Verdict.REACHABLE
                && node.withoutRelay().compareTo(grace) >= 0) {
            var text = new StringBuilder("This node accepts no dials and has no relay");
            var report = new ReachReport(node);
            node.reservations()
                    .problems()
                    .forEach((relay, why) -> text.append("; %s: %s".formatted(report.name(relay), why)));
            problems.add(
                    new Problem(
                            text.toString(),
                            "Start a reachable member, or forward the port of one. `p2p nat` there shows whether it is a relay."));
        }
        return new Finding(
                "%s, relays: %d, circuits: %d"
                        .formatted(verdict.text(), relays, node.relay().circuits()),
                problems);
    }

    @Override
    public Map<String, String> unusable() {
        return node.settings().unusable();
    }

    @Override
    public List<Metric> read() {
        var metrics = new Metrics();
        var report = new ReachReport(node);
        List<Row> rows = report.rows(report.select(""));
        var members = metrics.gauge("mycelium_nat_members", "Other members, by how this node reaches them.", "reach");
        for (Reach reach : Reach.values()) {
            members.with(reach.text()).add((double)
                    rows.stream().filter(row -> row.reach() == reach).count());
        }
        metrics.gauge(
                "mycelium_nat_reachable",
                "1 if the last dial-back arrived, else 0.",
                () -> node.reachability().verdict() == Verdict.REACHABLE ? 1 : 0);
        metrics.gauge(
                "mycelium_nat_relays",
                "Relays at which this node has a reservation.",
                node.reservations().held()::size);
        var punches = metrics.counter("mycelium_nat_hole_punches_total", "Attempts to punch a hole.", "outcome");
        punches.with("success").add(node.puncher().successes());
        punches.with("failure").add(node.puncher().failures());
        RelayServer relay = node.relay();
        metrics.gauge("mycelium_relay_reservations", "Peers for which this node is a relay.", relay::reservations);
        metrics.gauge("mycelium_relay_circuits", "Connections that this node relays.", relay::circuits);
        metrics.counter("mycelium_relay_bytes_total", "Bytes that this node relayed.")
                .add(relay.bytes());
        metrics.counter("mycelium_relay_refused_total", "Requests that this relay refused.")
                .add(relay.refused());
        return metrics.read();
    }
}
