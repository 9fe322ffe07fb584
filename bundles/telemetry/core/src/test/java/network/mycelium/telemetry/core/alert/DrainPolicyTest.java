package network.mycelium.telemetry.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.series.Labels;
import org.junit.jupiter.api.Test;

class DrainPolicyTest {
    private static final Instant NOW = Instant.ofEpochSecond(1000);
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");

    private final List<Alert> alerts = new ArrayList<>();
    private Set<String> down = Set.of();
    private Set<String> maintained = Set.of();

    private void fire(String node, int secondsAgo, String... silences) {
        Instant fired = NOW.minusSeconds(secondsAgo);
        alerts.add(new Alert(
                Labels.of(Alert.NAME, "Worn", Labels.NODE, node),
                Map.of(),
                Severity.WARNING,
                1,
                fired,
                Optional.of(fired),
                Optional.empty(),
                "test/group",
                node,
                "",
                Optional.empty(),
                List.of(silences),
                Map.of()));
    }

    private List<String> drained() {
        RuleGroup group = BuiltInRules.file(10_000).groups().getFirst();
        var rule = new MergedAlerts.RuleState(group, group.rules().getFirst(), alerts, Map.of());
        List<DrainPolicy.Node> nodes = NAMES.stream()
                .map(name -> new DrainPolicy.Node(name, !down.contains(name), maintained.contains(name)))
                .toList();
        return NAMES.stream()
                .filter(name ->
                        DrainPolicy.cause(name, List.of(rule), nodes, NOW).isPresent())
                .toList();
    }

    @Test
    void no_built_in_rule_drains() {
        assertThat(RuleSet.of(List.of(), Map.of(), 10_000).drains()).isFalse();
    }

    @Test
    void one_node_at_a_time_is_drained_the_earliest_first() {
        fire("a", 30);
        fire("b", 60);
        assertThat(drained()).containsExactly("b");
        maintained = Set.of("a");
        assertThat(drained()).containsExactly("a");
        maintained = Set.of("f");
        assertThat(drained()).isEmpty();
    }

    @Test
    void nothing_is_drained_when_more_than_a_third_fire() {
        List.of("a", "b", "c").forEach(node -> fire(node, 60));
        assertThat(drained()).isEmpty();
    }

    @Test
    void a_fresh_or_silenced_alert_and_a_minority_drain_nothing() {
        fire("a", 1);
        fire("b", 60, "3f9c");
        assertThat(drained()).isEmpty();

        alerts.clear();
        fire("a", 60);
        down = Set.of("d", "e", "f");
        assertThat(drained()).isEmpty();
    }
}
