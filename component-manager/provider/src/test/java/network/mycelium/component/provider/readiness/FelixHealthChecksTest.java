package network.mycelium.component.provider.readiness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

class FelixHealthChecksTest {
    record Result(boolean isOk) {}

    /// Responds when the test gives it a result.
    record Check(BlockingQueue<Result> results) {
        Result execute() throws InterruptedException {
            return results.take();
        }
    }

    private final Check check = new Check(new LinkedBlockingQueue<>());
    private final ServiceReference<?> reference = Fakes.of(ServiceReference.class, Map.of("getBundle", _ -> null));
    private final BundleContext context =
            Fakes.of(BundleContext.class, Map.of("getService", _ -> check, "ungetService", _ -> true));

    @Test
    void a_slow_check_has_not_failed_and_its_previous_result_counts() {
        var checks = new FelixHealthChecks(context, () -> Duration.ofHours(1));
        assertThat(checks.problem(reference)).isEmpty();
        check.results().add(new Result(true));
        await().until(() -> checks.problem(reference).equals(Optional.of("")));
        assertThat(checks.problem(reference)).contains("");
        check.results().add(new Result(false));
        await().until(() -> checks.problem(reference).orElseThrow().startsWith("reports"));
    }

    @Test
    void a_check_without_progress_fails() {
        var checks = new FelixHealthChecks(context, () -> Duration.ofMillis(50));
        await().until(() -> checks.problem(reference).orElse("").contains("health check took more than 0.05 s"));
    }
}
