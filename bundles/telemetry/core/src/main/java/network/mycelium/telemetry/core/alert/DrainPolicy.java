package network.mycelium.telemetry.core.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.series.Labels;

/// Decides whether a rule with `action: drain` puts this node into maintenance. All members have the same alerts, so
/// each reaches the same result without a coordinator.
public final class DrainPolicy {
    /// The time for the alerts of other members to arrive.
    public static final Duration DELAY = Duration.ofSeconds(5);

    /// @param maintenance whether it is in maintenance, for any reason
    public record Node(String name, boolean alive, boolean maintenance) {}

    private DrainPolicy() {}

    /// The alert for which this node enters or stays in maintenance; empty if there is none.
    ///
    /// @param rules those with `action: drain`
    /// @param nodes all members
    public static Optional<Alert> cause(
            String self, List<MergedAlerts.RuleState> rules, List<Node> nodes, Instant now) {
        Set<String> living = nodes.stream().filter(Node::alive).map(Node::name).collect(Collectors.toSet());
        Stream<Alert> candidates = rules.stream()
                .filter(rule -> 3 * affected(rule) <= nodes.size())
                .flatMap(rule -> rule.active().stream())
                .filter(alert -> alert.state() == Alert.State.FIRING
                        && alert.silences().isEmpty()
                        && living.contains(node(alert)));
        Set<String> drained =
                nodes.stream().filter(Node::maintenance).map(Node::name).collect(Collectors.toSet());
        if (drained.contains(self)) {
            return candidates.filter(alert -> node(alert).equals(self)).findFirst();
        }
        // A minority cannot know what the others drain.
        if (!drained.isEmpty() || 2 * living.size() <= nodes.size()) {
            return Optional.empty();
        }
        return candidates
                .min(Comparator.comparing(DrainPolicy::fired).thenComparing(DrainPolicy::node))
                .filter(alert ->
                        node(alert).equals(self) && !fired(alert).plus(DELAY).isAfter(now));
    }

    private static long affected(MergedAlerts.RuleState rule) {
        return rule.active().stream()
                .filter(alert -> alert.state() == Alert.State.FIRING)
                .map(DrainPolicy::node)
                .distinct()
                .count();
    }

    private static Instant fired(Alert alert) {
        return alert.firedAt().orElseThrow();
    }

    private static String node(Alert alert) {
        return alert.labels().get(Labels.NODE);
    }
}
