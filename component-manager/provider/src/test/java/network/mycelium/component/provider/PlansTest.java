package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.Lease;
import network.mycelium.component.Plan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlansTest {
    @Test
    void a_lease_that_is_granted_after_the_plan_prevents_the_unload(@TempDir Path home) throws Exception {
        try (var node = new RunningNode(home)) {
            node.publish(TestBundle.component("a", "1.0.0")).load("a");
            Workbench bench = node.bench;
            var preparation = new Preparation(bench.fetcher, bench.installed);
            var plans = new Plans(bench.changes, preparation);
            var leases = new Leases(bench.changes, preparation, () -> {});
            var unload = new Change(Change.Kind.UNLOAD, "a", Workbench.OPERATOR, false);

            Plan plan = plans.plan(unload, Progress.NONE);
            try (Lease _ = leases.acquire("a", "latecomer")) {
                assertThatThrownBy(() -> plans.run(plan, Progress.NONE)).hasMessageContaining("held by latecomer");
            }
            plans.run(plans.plan(unload, Progress.NONE), Progress.NONE);

            assertThat(bench.installed.all()).isEmpty();
            leases.close();
        }
    }
}
