package network.mycelium.telemetry.provider.alert;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.alert.MergedAlerts;
import network.mycelium.telemetry.core.alert.RuleSet;
/// Finds what keeps this node from evaluating rules or storing their states. A firing alert is not such a problem.

final class AlertHealth {
    private AlertHealth() {}

    static HealthCheck.Finding look(AlertNode node, RuleSet rules) {
        List<HealthCheck.Problem> problems = new ArrayList<>();
        node.log
                .failure()
                .ifPresent(reason -> problems.add(new HealthCheck.Problem(
                        "Alert states stay in memory, because they cannot be written: " + reason,
                        "Free disk space. The node retries every 30 seconds.")));
        rules.unreadable()
                .forEach((name, reason) -> problems.add(new HealthCheck.Problem(
                        "This node cannot read the rule file %s: %s".formatted(name, reason),
                        "Update the component telemetry, or replace the file with `alert rules add`.")));
        String self = node.members.peers().self().name();
        List<MergedAlerts.RuleState> states = node.alerts.rules(rules, _ -> true);
        for (MergedAlerts.RuleState state : states) {
            if (state.errors().containsKey(self)) {
                problems.add(new HealthCheck.Problem(
                        "The rule %s of %s fails: %s"
                                .formatted(
                                        state.rule().name(),
                                        state.group().id(),
                                        state.errors().get(self)),
                        "Fix the rule, and add its file again with `alert rules add`."));
            }
        }
        long firing = node.alerts.active().stream()
                .filter(alert -> alert.state() == Alert.State.FIRING)
                .count();
        return new HealthCheck.Finding("%d rules, %d firing".formatted(states.size(), firing), problems);
    }
}
