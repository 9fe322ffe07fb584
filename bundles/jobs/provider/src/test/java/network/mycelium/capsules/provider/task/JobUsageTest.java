package network.mycelium.capsules.provider.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import network.mycelium.capsules.runner.RunUsage;
import network.mycelium.node.metrics.Metric.Sample;
import org.junit.jupiter.api.Test;

class JobUsageTest {
    private long now;
    private final JobUsage usage = new JobUsage(() -> now);

    private void task(String job, int seconds, long memory) {
        usage.add(job, new RunUsage(Duration.ofSeconds(seconds), Duration.ZERO, memory));
    }

    @Test
    void a_job_has_the_sum_of_its_cpu_times_and_the_peak_of_its_memory() {
        task("a", 2, 900);
        task("a", 3, 100);
        assertThat(usage.read().getFirst().samples()).containsExactly(new Sample("", Map.of("job_id", "a"), 5));
        assertThat(usage.read().getLast().samples()).containsExactly(new Sample("", Map.of("job_id", "a"), 900));
    }

    @Test
    void only_recent_jobs_have_series() {
        for (int i = 0; i < 2 * JobUsage.MAX_JOBS; i++) {
            task("job" + i, 1, 1);
        }
        assertThat(usage.read().getFirst().samples()).hasSize(JobUsage.MAX_JOBS);
        now += JobUsage.KEPT.toNanos() + 1;
        assertThat(usage.read().getFirst().samples()).isEmpty();
    }
}
