package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The scheduler's work grows with the number of replicas, and no faster.
class SchedulerScaleTest {
    /// Quadratic growth would make it 100.
    private static final int TENFOLD_WITH_MARGIN = 20;

    @Test
    void a_thousand_workloads_are_placed_and_reported_at_ten_times_the_cost_of_a_hundred() {
        var hundred = new SchedulerLoad(20, 100, 2);
        var thousand = new SchedulerLoad(20, 1_000, 2);

        assertThat(thousand.reported()).isEqualTo(2_000);
        assertLinear(hundred, thousand);
    }

    @Test
    void one_node_takes_110_replicas_of_one_workload_or_of_many() {
        var replicas = new SchedulerLoad(1, 1, 110);
        var workloads = new SchedulerLoad(1, 100, 1);

        assertThat(replicas.reported()).isEqualTo(110);
        assertThat(workloads.reported()).isEqualTo(110);
        assertThat(workloads.pass().terms()).hasSize(110);
        assertLinear(new SchedulerLoad(1, 1, 11), replicas);
        assertLinear(new SchedulerLoad(1, 10, 1), workloads);
    }

    /// Compiled code allocates less, so the smaller one is measured first.
    private static void assertLinear(SchedulerLoad small, SchedulerLoad tenfold) {
        small.pass();
        long limit = TENFOLD_WITH_MARGIN * small.allocated();
        assertThat(tenfold.allocated()).isPositive().isLessThan(limit);
    }
}
