package network.mycelium.updater;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import network.mycelium.component.ComponentManager;
import network.mycelium.node.Fakes;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.health.HealthCheck.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.Version;

@Timeout(120)
class FrameworkNodeTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<String> BASELINE = List.of("the health check stores");

    /// A node without components, whose core has one health check.
    private static FrameworkNode node(Duration timeout, Callable<Finding> look) {
        var bundle =
                Fakes.of(Bundle.class, Map.of("getSymbolicName", _ -> "core", "getVersion", _ -> Version.emptyVersion));
        var ofCheck = Fakes.of(ServiceReference.class, Map.of("getBundle", _ -> bundle));
        var ofManager = Fakes.of(ServiceReference.class, Map.of());
        var services = Map.of(
                ofCheck, Fakes.of(HealthCheck.class, Map.of("name", _ -> "stores", "look", _ -> look.call())),
                ofManager, Fakes.of(ComponentManager.class, Map.of("components", _ -> List.of())));
        var context = Fakes.of(
                BundleContext.class,
                Map.of(
                        "getServiceReference",
                                given -> ComponentManager.class.equals(given.getFirst()) ? ofManager : null,
                        "getServiceReferences", _ -> List.of(ofCheck),
                        "getService", given -> services.get(given.getFirst()),
                        "ungetService", _ -> true));
        return new FrameworkNode(context, timeout);
    }

    @Test
    void a_check_that_still_passes_is_no_regression() throws Exception {
        FrameworkNode node = node(LONG, () -> new Finding("", List.of()));

        assertThat(node.baseline()).isEqualTo(BASELINE);
        assertThat(node.regression(BASELINE)).isEmpty();
    }

    @Test
    void a_check_that_reports_a_problem_or_throws_is_a_regression() throws Exception {
        FrameworkNode reports = node(LONG, () -> new Finding("", List.of(new HealthCheck.Problem("it is full", ""))));
        FrameworkNode fails = node(LONG, () -> {
            throw new IOException("no disk");
        });

        assertThat(reports.regression(BASELINE))
                .contains(new UpdatedNode.Regression("the health check stores reports: it is full", true));
        assertThat(fails.regression(BASELINE))
                .contains(new UpdatedNode.Regression("the health check stores failed: no disk", true));
        assertThat(fails.baseline()).isEmpty();
    }

    @Test
    void a_check_that_hangs_is_a_regression_and_is_interrupted() throws Exception {
        var running = new CountDownLatch(1);
        var interrupted = new CountDownLatch(1);
        FrameworkNode node = node(Duration.ofMillis(50), () -> {
            running.countDown();
            try {
                new CountDownLatch(1).await();
                return new Finding("", List.of());
            } finally {
                interrupted.countDown();
            }
        });

        // A busy host can reach the timeout before the check has started.
        do {
            assertThat(node.regression(BASELINE).orElseThrow().text()).startsWith("the health check stores failed: ");
        } while (running.getCount() > 0);
        interrupted.await();
    }
}
