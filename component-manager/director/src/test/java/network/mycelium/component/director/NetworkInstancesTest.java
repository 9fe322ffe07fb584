package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director.Running;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.director.instance.Revisions;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.Versions;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A whole director and the instances of a component.
@Tag("slow")
class NetworkInstancesTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String KEY = "weather.pid/quota";

    @TempDir
    Path home;

    private FakeNetwork network;
    private NetworkDirector director;
    private final Map<String, InstanceHealth.Health> healths = new ConcurrentHashMap<>();

    @BeforeEach
    void begin() {
        network = new FakeNetwork(home, 1);
        network.manager.offer("weather", "1.0.0");
        start();
    }

    private void start() {
        director = network.director();
        director.healths = List.of(new InstanceHealth() {
            @Override
            public String component() {
                return "weather";
            }

            @Override
            public Map<String, Health> instances() {
                return healths;
            }
        });
        director.start();
    }

    @AfterEach
    void end() throws Exception {
        director.deactivate();
    }

    private static Directive instance(String name, String document, Needs needs, Once once, Rollout rollout) {
        return new Directive(
                        "weather",
                        "",
                        Directive.Selector.EVERY,
                        1,
                        0,
                        Optional.ofNullable(rollout),
                        Instant.now().plusSeconds(3600),
                        0,
                        Instant.EPOCH,
                        List.of(),
                        Map.of(KEY, document),
                        once)
                .of(name, needs, Spread.NODES, List.of());
    }

    private static Directive plain(String name, String document) {
        return instance(name, document, Needs.NONE, Once.NO, null);
    }

    private static void soon(ThrowingRunnable check) {
        await().atMost(SOON).untilAsserted(check);
    }

    private void holds(Terms... terms) {
        soon(() -> assertThat(network.directed.held()).containsExactlyInAnyOrder(terms));
    }

    private static Terms terms(String name, String document) {
        return new Terms("weather/" + name, Map.of(KEY, document), false);
    }

    private void tells(String name, String document, String state) {
        soon(() -> assertThat(network.told().running())
                .contains(new Running("weather/" + name, Revisions.of(Map.of(KEY, document)), state, "")));
    }

    @Test
    void the_component_is_there_for_as_long_as_any_instance_is() throws Exception {
        director.direct(plain("north", "a"), false);
        director.direct(plain("south", "b"), false);
        holds(terms("north", "a"), terms("south", "b"));
        soon(() -> assertThat(network.manager.components()).hasSize(1));
        tells("north", "a", NodeState.STARTING);
        healths.put("north", new InstanceHealth.Health(InstanceHealth.State.HEALTHY, "", "a"));
        tells("north", "a", NodeState.ACTIVE);
        assertThat(director.placement(plain("north", "a"))).containsExactly(network.self.toString());
        director.withdraw("weather/north");
        holds(terms("south", "b"));
        assertThat(network.manager.components()).hasSize(1);
        healths.put("south", new InstanceHealth.Health(InstanceHealth.State.HEALTHY, "", "b"));
        director.withdraw("weather/south");
        holds();
        assertThat(network.manager.components())
                .as("it ends its instances before it goes")
                .hasSize(1);
        healths.clear();
        soon(() -> assertThat(network.manager.components()).isEmpty());
    }

    @Test
    void what_no_member_has_room_for_is_refused_with_both_numbers() throws Exception {
        soon(() -> assertThat(network.told().offer().devices()).isEqualTo(Map.of("fpga", 2)));
        Directive large = instance("north", "a", new Needs(1L << 39, 0, Map.of()), Once.NO, null);
        assertThatThrownBy(() -> director.direct(large, false))
                .hasMessageContaining("node1 needs 549755813888 MiB of memory, and ");
        Directive cards = instance("north", "a", new Needs(0, 0, Map.of("fpga", 3)), Once.NO, null);
        assertThat(director.explain(cards)).singleElement().satisfies(one -> {
            assertThat(one.chosen()).isFalse();
            assertThat(one.why()).isEqualTo("needs 3 fpga, and 2 of 2 are free");
        });
    }

    @Test
    void what_runs_once_is_set_only_while_its_fence_is_held() throws Exception {
        network.fencing.heldElsewhere = true;
        director.direct(instance("north", "a", Needs.NONE, Once.FENCED, null), false);
        soon(() -> assertThat(director.course(director.directives().getFirst())).contains("Somebody has it"));
        assertThat(network.directed.held()).isEmpty();
        network.fencing.heldElsewhere = false;
        var held = new Terms("weather/north", Map.of(KEY, "a"), true);
        holds(held);
        assertThat(network.fencing.given).containsOnlyKeys("component/weather/north");
        network.fencing.heldElsewhere = true;
        network.fencing.given.get("component/weather/north").close();
        holds();
    }

    @Test
    void a_change_is_under_way_also_while_nobody_is_heard_to_run_the_instance() throws Exception {
        director.direct(plain("north", "a"), false);
        tells("north", "a", NodeState.STARTING);
        Rollout rollout = Rollout.ofSettings(Map.of(KEY, "a"), 1, 100, 60, 0);
        director.direct(instance("north", "b", Needs.NONE, Once.NO, rollout), false);
        Directive change = director.directives().getFirst();
        assertThat(director.course(change)).isNotEmpty();
        tells("north", "b", NodeState.STARTING);
        soon(() -> assertThat(director.course(change)).isEqualTo("0 of 1 have changed"));
        healths.put("north", new InstanceHealth.Health(InstanceHealth.State.HEALTHY, "", "b"));
        soon(() -> assertThat(director.course(change)).isEmpty());
    }

    @Test
    void a_member_that_cannot_run_the_new_settings_holds_up_no_change() {
        for (String state : List.of(NodeState.STARTING, NodeState.ACTIVE, NodeState.FAILED, NodeState.UNFIT)) {
            var member = Members.heard(0, 0, new Running("weather/north", "1.0.0", state, ""));
            assertThat(member.hasTried("weather/north", Versions.parse("1.0.0")))
                    .isEqualTo(!state.equals(NodeState.STARTING));
        }
    }

    @Test
    void settings_that_do_not_work_go_back_to_those_before() throws Exception {
        director.direct(plain("north", "a"), false);
        holds(terms("north", "a"));
        healths.put("north", new InstanceHealth.Health(InstanceHealth.State.HEALTHY, "", "a"));
        tells("north", "a", NodeState.ACTIVE);
        Rollout rollout = Rollout.ofSettings(Map.of(KEY, "a"), 1, 100, 60, 0);
        director.direct(instance("north", "b", Needs.NONE, Once.NO, rollout), false);
        holds(terms("north", "b"));
        healths.put("north", new InstanceHealth.Health(InstanceHealth.State.FAILED, "it answers 500", "b"));
        holds(terms("north", "a"));
        soon(() -> assertThat(director.course(director.directives().getFirst())).contains("it answers 500"));
        director.deactivate();
        start();
        tells("north", "a", NodeState.STARTING);
        holds(terms("north", "a"));
    }

    @Test
    void instances_are_stopped_and_reported_while_another_component_loads() throws Exception {
        director.direct(plain("north", "a"), false);
        tells("north", "a", NodeState.STARTING);
        soon(() -> assertThat(network.manager.components()).hasSize(1));
        var download = new CompletableFuture<Void>();
        network.manager.offer("tuner", "1.0.0");
        network.manager.slow.put("tuner", download);
        try {
            director.direct(
                    new Directive(
                            "tuner",
                            "",
                            Directive.Selector.EVERY,
                            1,
                            0,
                            Optional.empty(),
                            Instant.now().plusSeconds(3600),
                            0,
                            Instant.EPOCH,
                            List.of()),
                    true);
            soon(() -> assertThat(network.told().running())
                    .contains(new Running("tuner", "", NodeState.STARTING, "it is being downloaded or started")));

            healths.put("north", new InstanceHealth.Health(InstanceHealth.State.HEALTHY, "", "a"));
            tells("north", "a", NodeState.ACTIVE);
            director.withdraw("weather/north");
            holds();
        } finally {
            download.complete(null);
        }
    }
}
