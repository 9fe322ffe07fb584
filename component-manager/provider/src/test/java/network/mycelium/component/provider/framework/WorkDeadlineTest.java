package network.mycelium.component.provider.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WorkDeadlineTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(100);

    private final AtomicLong now = new AtomicLong();
    private final List<String> reports = new ArrayList<>();

    private WorkDeadline deadline(Duration timeout) {
        return new WorkDeadline(timeout, reports::add, now::get, now::get);
    }

    /// Waits for work that ends after a time, and does something in each step until then.
    private boolean ends(WorkDeadline deadline, Duration after, Runnable step) throws InterruptedException {
        return deadline.await(() -> "still starting a", (time, unit) -> {
            step.run();
            return now.addAndGet(unit.toNanos(time)) >= after.toNanos();
        });
    }

    /// Uses two milliseconds of CPU time, a fifth of a step of the short timeout.
    private static void compute() {
        var threads = ManagementFactory.getThreadMXBean();
        long until = threads.getCurrentThreadCpuTime() + 2_000_000;
        while (threads.getCurrentThreadCpuTime() < until) {
            Thread.onSpinWait();
        }
    }

    @Test
    void work_that_waits_less_than_the_timeout_ends_and_is_reported_meanwhile() throws Exception {
        assertThat(ends(deadline(MINUTE).of(Thread.currentThread()), Duration.ofSeconds(14), () -> {}))
                .isTrue();
        assertThat(reports).singleElement().asString().startsWith("still starting a (10 s), at ");
    }

    @Test
    void work_without_progress_expires_with_its_stack_trace() throws Exception {
        WorkDeadline deadline = deadline(MINUTE).of(Thread.currentThread());
        assertThat(ends(deadline, MINUTE.multipliedBy(2), () -> {})).isFalse();
        assertThat(deadline.hasExpired()).isTrue();
        assertThat(deadline.expired("it did not start within"))
                .hasMessageStartingWith("it did not start within 60.0 s, at ")
                .hasStackTraceContaining("work_without_progress_expires");
    }

    @Test
    void cpu_time_of_the_worker_is_progress() throws Exception {
        assertThat(ends(
                        deadline(SHORT).of(Thread.currentThread()),
                        SHORT.multipliedBy(5).dividedBy(2),
                        WorkDeadlineTest::compute))
                .isTrue();
    }

    @Test
    void cpu_time_of_a_thread_that_the_work_created_is_progress() throws Exception {
        WorkDeadline deadline = deadline(SHORT);
        try (ExecutorService helper = Executors.newSingleThreadExecutor()) {
            Runnable step = () -> CompletableFuture.runAsync(WorkDeadlineTest::compute, helper)
                    .join();
            assertThat(ends(deadline, SHORT.multipliedBy(5).dividedBy(2), step)).isTrue();
        }
    }

    @Test
    void events_are_progress() throws Exception {
        assertThat(ends(
                        deadline(MINUTE).counting(now::get),
                        MINUTE.multipliedBy(5).dividedBy(2),
                        () -> {}))
                .isTrue();
    }

    @Test
    void an_endless_loop_expires() throws Exception {
        assertThat(ends(deadline(SHORT).of(Thread.currentThread()), MINUTE, WorkDeadlineTest::compute))
                .isFalse();
        assertThat(Duration.ofNanos(now.get())).isLessThanOrEqualTo(SHORT.multipliedBy(WorkDeadline.MAX_TIMEOUTS));
    }

    @Test
    void a_pause_of_the_host_does_not_count() throws Exception {
        Duration hour = Duration.ofHours(1);
        assertThat(ends(deadline(MINUTE), hour.plusSeconds(14), () -> now.compareAndSet(0, hour.toNanos())))
                .isTrue();
    }
}
