package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.ComponentStatus.State;
import network.mycelium.node.metrics.Metric.Sample;
import org.junit.jupiter.api.Test;

/// What is told of components: how many are in each state, also in none.
class ComponentMetricsTest {
    private static ComponentStatus status(String name, State state, int restarts) {
        return new ComponentStatus(
                name, "1.0.0", state, "", List.of(), List.of(), List.of(), "", false, restarts, 0, List.of());
    }

    @Test
    void components_are_counted_by_their_state() {
        var manager = (ComponentManager) Proxy.newProxyInstance(
                ComponentManager.class.getClassLoader(),
                new Class<?>[] {ComponentManager.class},
                (self, method, arguments) -> List.of(
                        status("a", State.ACTIVE, 0), status("b", State.ACTIVE, 3), status("c", State.FAILED, 1)));
        var metrics = new ComponentMetrics(manager).read();
        assertThat(metrics.getFirst().samples())
                .containsExactly(
                        new Sample("", Map.of("state", "active"), 2),
                        new Sample("", Map.of("state", "failed"), 1),
                        new Sample("", Map.of("state", "quarantined"), 0),
                        new Sample("", Map.of("state", "stopped"), 0),
                        new Sample("", Map.of("state", "starting"), 0));
        assertThat(metrics.getLast().samples()).contains(new Sample("", Map.of("component", "b"), 3));
    }
}
