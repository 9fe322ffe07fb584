package network.mycelium.telemetry.provider.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.alert.Alerts;
import network.mycelium.telemetry.alert.Silence;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.alert.RuleFile;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.core.notify.QuietHours;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Series;
import org.junit.jupiter.api.Test;

/// States and notifications without faults of the members.
class AlertEngineTest {
    private static final Map<String, String> HOT = Map.of("alert", "Hot", "expr", "heat > 80");
    private static final List<LabelMatcher> ALL_HOT = List.of(LabelMatcher.equal("alertname", "Hot"));

    private AlertSimulation network;

    private void start(Map<?, ?>... rules) {
        network = new AlertSimulation(1, 3, AlertSimulation.rules(rules));
        network.set(90, "heat", "node", "n1");
        network.run(15);
    }

    private Alerts alerts() {
        return network.living().getLast().alerts;
    }

    private List<Series> query(String expression) {
        return network.series.query(expression, network.now, QueryScope.NODE).series();
    }

    private String lastNote() {
        return network.messages
                .getLast()
                .notification()
                .alerts()
                .getFirst()
                .annotations()
                .getOrDefault("note", "");
    }

    @Test
    void an_alert_is_pending_for_its_for_and_fires_through_its_keep_firing_for() {
        start(Map.of("alert", "Hot", "expr", "heat > 80", "for", "25s", "keep_firing_for", "1m"));
        assertThat(alerts().active()).extracting(Alert::state).containsExactly(Alert.State.PENDING);
        assertThat(query("ALERTS{alertstate='pending'}")).hasSize(1);
        network.run(25);
        assertThat(network.messages.getFirst().time() - AlertSimulation.START).isEqualTo(36_000);
        assertThat(query("ALERTS"))
                .extracting(one -> one.labels().get("alertstate"))
                .containsExactly("firing");

        network.set(20, "heat", "node", "n1");
        network.run(60);
        assertThat(network.statuses("ops")).containsExactly("firing");
        network.run(15);
        assertThat(network.statuses("ops")).containsExactly("firing", "resolved");
        assertThat(lastNote()).isEmpty();
        assertThat(query("ALERTS")).isEmpty();
        assertThat(alerts().resolved()).hasSize(1);
    }

    @Test
    void a_pending_alert_that_ends_leaves_nothing() {
        start(Map.of("alert", "Hot", "expr", "heat > 80", "for", "1m"));
        network.set(20, "heat", "node", "n1");
        network.run(120);
        assertThat(network.messages).isEmpty();
        assertThat(alerts().active()).isEmpty();
        assertThat(alerts().resolved()).isEmpty();
    }

    @Test
    void a_rule_reads_what_an_earlier_one_of_its_group_records() {
        start(
                Map.of("record", "heat:fahrenheit", "expr", "heat * 1.8 + 32", "labels", Map.of("unit", "F")),
                Map.of(
                        "alert",
                        "Hot",
                        "expr",
                        "heat:fahrenheit > 180",
                        "labels",
                        Map.of("severity", "fatal", "owner", "{{ $labels.node }}"),
                        "annotations",
                        Map.of("summary", "{{ $value | humanize }} {{ $labels.unit }}")));
        Alert alert = alerts().active().getFirst();
        assertThat(alert.annotations()).containsEntry("summary", "194 F");
        assertThat(alert.labels().get("owner")).isEqualTo("n1");
        assertThat(alert.severity()).isEqualTo(Severity.FATAL);

        network.end("heat");
        network.run(10);
        assertThat(query("heat:fahrenheit")).isEmpty();
    }

    @Test
    void a_thousand_alerts_give_one_message() {
        network = new AlertSimulation(1, 3, AlertSimulation.rules(HOT));
        IntStream.range(0, 1000).forEach(index -> network.set(90, "heat", "rack", "r" + index));
        network.run(25);
        assertThat(network.messages).hasSize(1);
        assertThat(network.messages.getFirst().notification().alerts()).hasSize(1000);

        network.gauges.replaceAll((_, _) -> 20.0);
        network.run(20);
        assertThat(network.statuses("ops")).containsExactly("firing", "resolved");
        assertThat(network.messages.getLast().notification().alerts()).hasSize(1000);
    }

    @Test
    void an_alert_escalates_and_repeats_until_it_is_acknowledged_and_again_when_it_returns() {
        start(HOT);
        network.channels.set(
                0, new ChannelPolicy("ops", Severity.INFO, List.of(), Duration.ZERO, Duration.ofMinutes(5), true));
        network.channels.add(AlertSimulation.channel("boss", Duration.ofMinutes(2)));
        network.channels.add(AlertSimulation.channel("board", Duration.ofMinutes(10)));
        network.run(330);
        assertThat(network.statuses("ops")).hasSize(2);
        assertThat(network.messages("boss").getFirst().time()
                        - network.messages.getFirst().time())
                .isEqualTo(120_000);

        assertThat(alerts().acknowledge(ALL_HOT, "mine")).hasSize(1);
        network.run(900);
        assertThat(network.messages).hasSize(3);

        network.set(20, "heat", "node", "n1");
        network.run(20);
        network.set(90, "heat", "node", "n1");
        network.run(20);
        assertThat(network.statuses("ops")).containsExactly("firing", "firing", "resolved", "firing");
        assertThat(network.statuses("boss")).containsExactly("firing", "resolved");
        assertThat(network.statuses("board")).isEmpty();
        assertThat(alerts().active().getFirst().acknowledgement()).isEmpty();
    }

    @Test
    void a_silence_holds_messages_back_until_it_ends_or_another_member_ends_it() {
        network = new AlertSimulation(1, 3, AlertSimulation.rules(HOT));
        alerts().silence(List.of(LabelMatcher.equal("rack", "a")), Duration.ofMinutes(2), "");
        Silence lasting = alerts().silence(List.of(LabelMatcher.equal("rack", "b")), Duration.ofDays(1), "");
        network.set(90, "heat", "rack", "a");
        network.set(90, "heat", "rack", "b");
        network.run(110);
        assertThat(network.messages).isEmpty();
        network.run(25);
        assertThat(network.messages.getLast().notification().alerts()).hasSize(1);

        assertThat(network.nodes.getFirst().alerts.unsilence(lasting.id())).isTrue();
        network.run(2);
        assertThat(network.messages.getLast().notification().alerts()).hasSize(2);
        assertThat(alerts().silences()).isEmpty();
    }

    @Test
    void a_channel_filters_by_severity_and_label_and_waits_out_its_quiet_hours() {
        start(HOT, Map.of("alert", "Burning", "expr", "heat > 85", "labels", Map.of("severity", "critical")));
        Duration never = Duration.ofDays(1);
        var siesta =
                new QuietHours(LocalTime.NOON, LocalTime.of(12, 5), ZoneOffset.UTC, Optional.of(Severity.CRITICAL));
        network.channels.addAll(List.of(
                new ChannelPolicy("pager", Severity.ERROR, List.of(), Duration.ZERO, never, true),
                new ChannelPolicy("team", Severity.INFO, ALL_HOT, Duration.ZERO, never, true),
                new ChannelPolicy(
                        "home", Severity.INFO, List.of(), Duration.ZERO, never, true, Optional.of(siesta), false)));
        network.run(270);
        assertThat(names("pager")).containsExactly("Burning");
        assertThat(names("team")).containsExactly("Hot");
        assertThat(names("home")).containsExactly("Burning");
        network.run(30);
        assertThat(names("home")).containsExactly("Burning", "Hot");
    }

    private List<String> names(String channel) {
        return network.messages(channel).stream()
                .map(message -> message.notification().groupLabels().get("alertname"))
                .toList();
    }

    @Test
    void the_alert_of_a_member_that_is_down_keeps_firing() {
        start(HOT);
        network.nodes.get(1).up = false;
        network.gauges.clear();
        network.run(2 * 3600);
        assertThat(network.statuses("ops")).containsExactly("firing");
        assertThat(alerts().active()).extracting(Alert::note).containsExactly("No data from n1.");
    }

    @Test
    void an_alert_whose_series_end_says_so_when_it_resolves() {
        for (String expression : List.of("heat > 80", "heat > limit", "sum(heat) > 80")) {
            start(Map.of("alert", "Hot", "expr", expression));
            network.set(80, "limit", "node", "n1");
            network.run(20);
            network.end("heat");
            network.run(50);
            assertThat(network.statuses("ops")).as(expression).containsExactly("firing");
            network.run(30);
            assertThat(network.statuses("ops")).as(expression).containsExactly("firing", "resolved");
            assertThat(lastNote()).as(expression).startsWith("No data");
        }
    }

    @Test
    void a_range_that_runs_empty_is_missing_data_too() {
        start(Map.of("alert", "Hot", "expr", "avg_over_time(heat[1m]) > 80"));
        network.gauges.clear();
        network.run(200);
        assertThat(network.statuses("ops")).containsExactly("firing", "resolved");
        assertThat(lastNote()).startsWith("No data");
    }

    @Test
    void an_alert_about_absence_resolves_at_once_when_the_series_appears() {
        start(Map.of("alert", "Gone", "expr", "absent(pump)"));
        network.set(1, "pump");
        network.run(10);
        assertThat(network.statuses("ops")).containsExactly("firing", "resolved");
        assertThat(lastNote()).isEmpty();
    }

    @Test
    void a_rule_that_fails_keeps_its_alerts_and_a_removed_one_resolves_them() {
        start(Map.of("alert", "Hot", "expr", "heat > on (node) limit"));
        network.set(80, "limit", "node", "n1");
        network.run(10);
        network.set(80, "limit", "node", "n1", "twin", "yes");
        network.run(600);
        assertThat(network.statuses("ops")).containsExactly("firing");
        assertThat(alerts().active().getFirst().note()).contains("the rule fails");

        network.rules = new RuleSet(List.of(), Map.of(), AlertSimulation.INTERVAL);
        network.run(30);
        assertThat(network.statuses("ops")).containsExactly("firing", "resolved");
        assertThat(lastNote()).isEqualTo("The rule was removed.");
    }

    @Test
    void a_group_with_the_scope_node_runs_on_each_node_also_offline() {
        Map<String, Object> group =
                Map.of("name", "own", "scope", "node", "rules", List.of(Map.of("alert", "Here", "expr", "vector(1)")));
        RuleFile file = RuleFile.parse("test", Map.of("groups", List.of(group)));
        network = new AlertSimulation(1, 3, new RuleSet(List.of(file), Map.of(), AlertSimulation.INTERVAL));
        network.nodes.getFirst().side = 1;
        network.run(5);
        assertThat(network.messages)
                .extracting(message -> message.notification().groupLabels().get("node"))
                .containsExactlyInAnyOrder("n0", "n1", "n2");
        assertThat(alerts().active()).extracting(Alert::evaluator).containsExactly("n1", "n2");
    }
}
