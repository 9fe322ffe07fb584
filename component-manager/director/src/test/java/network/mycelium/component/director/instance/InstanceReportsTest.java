package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Director.Running;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

class InstanceReportsTest {
    private static final Terms WEB = new Terms("containers/web", Map.of("pid~web/document", "web"), false);

    private long nanos;
    private boolean preparing;
    private final InstanceReports reports = new InstanceReports(() -> nanos);

    private Running after(Duration time, String componentState, String problem) {
        nanos += time.toNanos();
        return reports.of(
                        List.of(WEB),
                        Map.of(WEB.component(), Revisions.of(WEB.settings())),
                        List.of(Fakes.of(
                                InstanceHealth.class,
                                Map.of(
                                        "component",
                                        _ -> "containers",
                                        "instances",
                                        _ -> Map.of(),
                                        "isPreparing",
                                        _ -> preparing))),
                        List.of(new Running("containers", "", componentState, problem)))
                .getFirst();
    }

    @Test
    void an_instance_waits_for_as_long_as_its_component_loads_and_has_its_own_time_after_that() {
        after(Duration.ZERO, NodeState.STARTING, "");

        Running waiting = after(Duration.ofMinutes(30), NodeState.STARTING, "it is being downloaded");
        assertThat(waiting.state()).isEqualTo(NodeState.STARTING);
        assertThat(waiting.problem()).isEqualTo("waits for the component containers: it is being downloaded");

        assertThat(after(Duration.ofMinutes(4), NodeState.ACTIVE, "").state()).isEqualTo(NodeState.STARTING);
        assertThat(after(Duration.ofMinutes(2), NodeState.ACTIVE, "").state()).isEqualTo(NodeState.FAILED);
    }

    @Test
    void a_node_on_which_the_component_fails_to_load_is_unfit() {
        after(Duration.ZERO, NodeState.MISSING, "no index lists it");

        assertThat(after(Duration.ofSeconds(21), NodeState.MISSING, "no index lists it")
                        .state())
                .isEqualTo(NodeState.UNFIT);
    }

    @Test
    void the_download_of_an_image_does_not_count_as_time_to_become_ready() {
        after(Duration.ZERO, NodeState.ACTIVE, "");
        after(Duration.ofMinutes(1), NodeState.ACTIVE, "");

        preparing = true;
        assertThat(after(Duration.ofHours(1), NodeState.ACTIVE, "").state()).isEqualTo(NodeState.STARTING);

        preparing = false;
        assertThat(after(Duration.ofMinutes(3), NodeState.ACTIVE, "").state()).isEqualTo(NodeState.STARTING);
        assertThat(after(Duration.ofMinutes(2), NodeState.ACTIVE, "").state()).isEqualTo(NodeState.FAILED);
    }
}
