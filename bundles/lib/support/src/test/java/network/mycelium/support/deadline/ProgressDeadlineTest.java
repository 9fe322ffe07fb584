package network.mycelium.support.deadline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ProgressDeadlineTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private long now;
    private long bytes;
    private final ProgressDeadline deadline = new ProgressDeadline(Duration.ofSeconds(10), () -> bytes, () -> now);

    private boolean await(BooleanSupplier afterEachStep) throws InterruptedException {
        return deadline.await((step, unit) -> {
            now += unit.toNanos(step);
            return afterEachStep.getAsBoolean();
        });
    }

    @Test
    void work_without_progress_expires_after_the_timeout() throws Exception {
        assertThat(await(() -> false)).isFalse();
        assertThat(now).isEqualTo(10 * SECOND);
        assertThat(deadline.sleep(Duration.ofHours(1))).isFalse();
    }

    @Test
    void work_that_progresses_outlasts_the_timeout() throws Exception {
        assertThat(await(() -> ++bytes == 1000)).isTrue();
        assertThat(now).isEqualTo(1000 * SECOND);
    }

    @Test
    void work_that_stops_expires_one_timeout_after_its_last_progress() throws Exception {
        assertThat(await(() -> (bytes = Math.min(bytes + 1, 30)) < 0)).isFalse();
        assertThat(now).isEqualTo(40 * SECOND);
    }

    @Test
    void reported_progress_starts_the_timeout_again() {
        now += 9 * SECOND;
        deadline.progressed();
        assertThat(deadline.remaining()).hasSeconds(10);
    }

    @Test
    void a_pause_of_the_waiter_does_not_count() throws Exception {
        assertThat(await(() -> (now += now == SECOND ? 100 * SECOND : 0) < 0)).isFalse();
        assertThat(now).isEqualTo(109 * SECOND);
    }

    @Test
    void a_future_gives_its_result_its_failure_or_a_timeout() throws Exception {
        assertThat(deadline.get(CompletableFuture.completedFuture("done"))).isEqualTo("done");
        assertThatThrownBy(() -> deadline.get(CompletableFuture.failedFuture(new IOException("broken"))))
                .isInstanceOf(ExecutionException.class)
                .hasRootCauseMessage("broken");
        now += 10 * SECOND;
        assertThatThrownBy(() -> deadline.get(new CompletableFuture<>()))
                .isInstanceOf(TimeoutException.class)
                .hasMessage("no progress for 10000 ms");
    }
}
