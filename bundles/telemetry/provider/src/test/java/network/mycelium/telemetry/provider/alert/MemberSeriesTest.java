package network.mycelium.telemetry.provider.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statement;
import network.mycelium.node.Fakes;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.series.QueryScope;
import org.junit.jupiter.api.Test;

class MemberSeriesTest {
    private static final String LACKING = "mycelium_directive_replicas_desired - mycelium_directive_replicas_running";

    private final MemoryTimeSeries series = new MemoryTimeSeries();
    private final List<Director.NodeReport> nodes = new ArrayList<>();
    private final List<Directive> directives = new ArrayList<>();
    private final Optional<Director> director = Optional.of(Fakes.of(
            Director.class,
            Map.of("nodes", _ -> nodes, "directives", _ -> directives, "replicas", _ -> Map.of("elm", 1, "oak", 1))));

    private void direct(String instance, int count, ReplicaLayout layout) {
        Instant never = Statement.NEVER;
        directives.add(new Directive(
                        "app", "", Directive.Selector.EVERY, count, 0, Optional.empty(), never, 1, never, List.of())
                .of(instance, Directive.Needs.NONE, new Directive.Spread("", 0, 1, layout), List.of()));
    }

    private void report(String name, boolean alive, int leftOut, Director.Running... running) {
        nodes.add(new Director.NodeReport(
                name, name, alive, Optional.empty(), Set.of(), Map.of(), List.of(running), leftOut));
    }

    private static Director.Running running(String instance, String state, int replicas) {
        return new Director.Running("app/" + instance, "1", state, "", replicas);
    }

    private Map<String, Double> lacking(long time) {
        new MemberSeries(series, Optional::empty).record(director, time);
        return series.query(LACKING, time, QueryScope.NODE).series().stream()
                .collect(Collectors.toMap(one -> one.labels().get("directive"), one -> one.value(0)));
    }

    @Test
    void only_healthy_replicas_on_living_members_count_and_ordinals_count_for_their_directive() {
        ReplicaLayout plain = Directive.Spread.NODES.layout();
        direct("web", 4, plain);
        direct("db", 2, ReplicaLayout.ORDINALS);
        direct("agent", Directive.ALL, plain);
        direct("stopped", 0, plain);
        report(
                "elm",
                true,
                0,
                running("web", "ACTIVE", 2),
                running("db.0", "ACTIVE", 1),
                running("agent", "ACTIVE", 1));
        report("ash", true, 0, running("web", "FAILED", 1), running("db.1", "ACTIVE", 1));
        report("oak", false, 0, running("web", "ACTIVE", 1));

        assertThat(lacking(1000)).isEqualTo(Map.of("app/web", 2.0, "app/db", 0.0, "app/agent", 0.0));
        directives.clear();
        assertThat(lacking(2000)).as("after a restart").isEmpty();
    }

    @Test
    void replicas_that_a_full_report_omits_count_as_running() {
        direct("web", 2, Directive.Spread.NODES.layout());
        report("elm", true, 7);
        report("oak", true, 0);

        assertThat(lacking(1000)).containsEntry("app/web", 1.0);
    }

    @Test
    void an_unreachable_member_is_slow_if_it_was_late_before_and_is_not_dead_yet() {
        report("12D3KooWAYjxA62dWgahX1Sef6ruxhtoU2J1B7isUVrS6HNGJxKS", false, 0);

        assertThat(slow(Presence.State.SUSPECTED, 2000, 1000)).isOne();
        assertThat(slow(Presence.State.SUSPECTED, 20, 2000)).isZero();
        assertThat(slow(Presence.State.DEAD, 2000, 3000)).isZero();
    }

    private double slow(Presence.State state, long delayMillis, long time) {
        Presence presence =
                Fakes.of(Presence.class, Map.of("state", _ -> state, "delay", _ -> Duration.ofMillis(delayMillis)));
        new MemberSeries(series, () -> Optional.of(presence)).record(director, time);
        return series.query("mycelium_member_slow", time, QueryScope.NODE)
                .series()
                .getFirst()
                .value(0);
    }

    @Test
    void replicas_that_are_starting_are_counted_apart() {
        direct("web", 3, Directive.Spread.NODES.layout());
        report("elm", true, 0, running("web", "STARTING", 2));
        report("oak", true, 0, running("web", "FAILED", 1));

        assertThat(lacking(1000)).containsEntry("app/web", 3.0);
        assertThat(series.query("mycelium_directive_replicas_starting", 1000, QueryScope.NODE)
                        .series()
                        .getFirst()
                        .value(0))
                .isEqualTo(2);
    }
}
