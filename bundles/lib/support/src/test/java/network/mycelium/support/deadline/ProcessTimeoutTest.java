package network.mycelium.support.deadline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ProcessTimeoutTest {
    private final ProcessTimeout timeout = new ProcessTimeout(Duration.ofMillis(1));
    private final AtomicLong timeouts = new AtomicLong();

    @Test
    void a_process_that_uses_cpu_time_outlasts_its_timeout() throws Exception {
        assertThat(timeout.await(timeouts::incrementAndGet, (_, _) -> timeouts.get() == 5))
                .isTrue();
    }

    @Test
    void a_process_that_has_stopped_using_cpu_time_times_out() throws Exception {
        assertThat(timeout.await(() -> Math.min(3, timeouts.incrementAndGet()), (_, _) -> false))
                .isFalse();
        assertThat(timeouts).hasValue(4);
    }

    @Test
    void an_endless_loop_times_out() throws Exception {
        assertThat(timeout.await(timeouts::incrementAndGet, (_, _) -> false)).isFalse();
    }

    @Test
    void a_process_that_hangs_is_killed() throws Exception {
        Process process = new ProcessBuilder("cat").start();
        BooleanSupplier killed = timeout.enforce(process);
        assertThat(process.waitFor()).isNotZero();
        assertThat(killed.getAsBoolean()).isTrue();
    }
}
