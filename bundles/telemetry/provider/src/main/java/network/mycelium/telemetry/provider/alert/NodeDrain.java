package network.mycelium.telemetry.provider.alert;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.Director;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.alert.DrainPolicy;
import network.mycelium.telemetry.core.alert.MergedAlerts;

/// Puts this node into maintenance while [DrainPolicy] requires it. The market withdraws the offers of such a node.
///
/// Maintenance is extended in short terms and never ended. So it lapses after the alert, also over a restart, and an
/// operator's own maintenance is never cut short.
final class NodeDrain {
    static final Duration TERM = Duration.ofMinutes(10);

    private static final Logger LOG = System.getLogger(NodeDrain.class.getName());

    private NodeDrain() {}

    /// @param rules those with `action: drain`
    /// @return whether it started maintenance
    static boolean apply(Director director, String self, List<MergedAlerts.RuleState> rules, Instant now) {
        List<Director.NodeReport> reports = director.nodes();
        List<DrainPolicy.Node> nodes = reports.stream()
                .map(node -> new DrainPolicy.Node(node.name(), node.alive(), node.isInMaintenance(now)))
                .toList();
        Optional<Alert> cause = DrainPolicy.cause(self, rules, nodes, now);
        Instant until = reports.stream()
                .filter(node -> node.name().equals(self))
                .flatMap(node -> node.maintenance().stream())
                .findFirst()
                .orElse(now);
        if (cause.isEmpty() || until.isAfter(now.plus(TERM.dividedBy(2)))) {
            return false;
        }
        try {
            director.maintain(Optional.of(now.plus(TERM)));
        } catch (Director.RefusedException e) {
            LOG.log(
                    Level.WARNING,
                    "the alert {0} cannot drain this node: {1}",
                    cause.get().name(),
                    e.getMessage());
            return false;
        }
        boolean started = !until.isAfter(now);
        if (started) {
            LOG.log(Level.WARNING, "the alert {0} drains this node", cause.get().name());
        }
        return started;
    }
}
