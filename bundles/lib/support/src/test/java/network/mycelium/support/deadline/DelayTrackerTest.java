package network.mycelium.support.deadline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DelayTrackerTest {
    private final DelayTracker delays = new DelayTracker(Duration.ofMinutes(1));

    private void steady(long delay, long from) {
        for (int i = 0; i < 200; i++) {
            delays.record(delay, from + i);
        }
    }

    @Test
    void nothing_is_expected_before_the_first_measurement() {
        assertThat(delays.mean()).isZero();
        assertThat(delays.bound(-5)).isZero();
    }

    @Test
    void a_steady_delay_is_its_own_bound() {
        steady(100, 0);
        assertThat(delays.mean()).isEqualTo(100);
        assertThat(delays.bound(200)).isEqualTo(100);
    }

    @Test
    void a_rare_long_delay_outlasts_the_mean_and_then_fades() {
        delays.record(2000, 0);
        steady(50, 1);
        assertThat(delays.mean()).isEqualTo(50);
        assertThat(delays.bound(60_000)).isEqualTo(1000);
        assertThat(delays.bound(600_000)).isEqualTo(50);
    }
}
