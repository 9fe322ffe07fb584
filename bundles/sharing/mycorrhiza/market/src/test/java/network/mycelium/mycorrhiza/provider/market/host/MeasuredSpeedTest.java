package network.mycelium.mycorrhiza.provider.market.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Job;
import org.junit.jupiter.api.Test;

class MeasuredSpeedTest {
    @Test
    void the_fastest_round_of_the_benchmark_counts() {
        var calls = new AtomicLong();
        var nanos = new AtomicLong();
        assertThat(CpuBenchmark.speed(() -> nanos.addAndGet(calls.incrementAndGet() == 20 ? 1_000_000 : 8_000_000)))
                .isEqualTo(2);
    }

    @Test
    void repeated_jobs_that_slow_down_lower_the_speed_and_other_jobs_do_not() {
        var speed = new MeasuredSpeed();
        speed.benchmarked(2);
        for (int i = 1; i <= 30; i++) {
            speed.ran(new Job("render", "frame " + i), Amounts.of(1, 0), 100L * i);
        }
        assertThat(speed.value()).isEqualTo(2);
        for (int i = 1; i <= 30; i++) {
            speed.ran(new Job("render", "frame " + i), Amounts.of(1, 0), 200L * i);
        }
        assertThat(speed.value()).isEqualTo(1);
    }
}
