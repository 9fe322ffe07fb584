package network.mycelium.containers.provider.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.DeploymentListener;
import network.mycelium.containers.DeploymentStatus;
import org.junit.jupiter.api.Test;

class DeploymentWatchTest {
    private final List<String> events = new ArrayList<>();
    private final DeploymentWatch watch = new DeploymentWatch(new DeploymentListener() {
        @Override
        public void changed(DeploymentStatus deployment) {
            events.add(deployment.name() + " " + deployment.readyReplicas());
            if (deployment.name().equals("bad")) {
                throw new IllegalStateException("a fault of the listener");
            }
        }

        @Override
        public void removed(String name) {
            events.add(name + " removed");
        }
    });

    private static DeploymentStatus ready(String name, int replicas) {
        return new DeploymentSnapshot(name, "{}", 1, "10.96.0.16", 2, replicas, List.of(), List.of(), "{}", Map.of());
    }

    @Test
    void each_deployment_is_reported_and_then_only_its_changes() {
        watch.report(List.of(ready("db", 1), ready("web", 0)));
        watch.report(List.of(ready("db", 1), ready("web", 2)));
        watch.report(List.of(ready("web", 2)));
        watch.report(List.of(ready("web", 2)));

        assertThat(events).containsExactly("db 1", "web 0", "web 2", "db removed");
    }

    @Test
    void a_listener_that_throws_gets_the_other_events_in_the_next_pass() {
        List<DeploymentStatus> all = List.of(ready("bad", 0), ready("web", 1));
        assertThatThrownBy(() -> watch.report(all)).isInstanceOf(IllegalStateException.class);
        watch.report(all);

        assertThat(events).containsExactly("bad 0", "web 1");
    }
}
