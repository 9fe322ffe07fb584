package network.mycelium.launcher.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SpareHeapTest {
    private static final long MIB = 1L << 20;

    private static final int PERIODS_A_DAY = (int) Duration.ofDays(1).dividedBy(SpareHeap.PERIOD);

    private final SpareHeap heap = new SpareHeap(12 * MIB, 1024 * MIB);

    @Test
    void a_heap_that_never_grew_is_left_alone() {
        for (int i = 0; i < 100; i++) {
            assertThat(heap.isDue(14 * MIB, 10 * MIB)).isFalse();
        }
    }

    @Test
    void what_work_took_is_given_back_when_the_work_is_over() {
        assertThat(heap.isDue(80 * MIB, 60 * MIB)).as("grew within this period").isFalse();
        assertThat(heap.isDue(80 * MIB, 70 * MIB)).as("still works").isFalse();
        assertThat(heap.isDue(80 * MIB, 72 * MIB)).as("idles").isTrue();
        heap.collected(80 * MIB, 20 * MIB, 9 * MIB);
        assertThat(heap.isDue(20 * MIB, 9 * MIB)).isFalse();
    }

    @Test
    void who_works_on_takes_no_more_than_it_needs() {
        assertThat(heap.isDue(88 * MIB, 40 * MIB)).isFalse();
        assertThat(heap.isDue(89 * MIB, 80 * MIB)).isTrue();
        heap.collected(89 * MIB, 70 * MIB, 50 * MIB);
        assertThat(heap.isDue(204 * MIB, 150 * MIB)).as("it needs more now").isFalse();
        assertThat(heap.isDue(205 * MIB, 200 * MIB)).isTrue();
    }

    /// A light load promotes 1 MB in a period, and each collection leaves 30 MB.
    @Test
    void a_small_heap_does_not_creep_to_its_limit_under_a_light_load() {
        var small = new SpareHeap(12 * MIB, 104 * MIB);
        long taken = 30 * MIB;
        int collections = 0;
        for (int period = 0; period < PERIODS_A_DAY; period++) {
            taken += MIB;
            assertThat(taken).isLessThanOrEqualTo(44 * MIB);
            if (small.isDue(taken, taken)) {
                collections++;
                small.collected(taken, 30 * MIB, 22 * MIB);
                taken = 30 * MIB;
            }
        }
        assertThat(collections).isLessThan(PERIODS_A_DAY / 10);
    }

    @Test
    void a_heap_that_is_needed_is_collected_ever_more_rarely() {
        heap.isDue(400 * MIB, 300 * MIB);
        int collections = 0;
        for (int period = 0; period < PERIODS_A_DAY; period++) {
            if (heap.isDue(400 * MIB, 300 * MIB)) {
                collections++;
                heap.collected(400 * MIB, 400 * MIB, 300 * MIB);
            }
        }
        assertThat(collections).isBetween(20, 30);
        assertThat(heap.isDue(400 * MIB, 100 * MIB)).isFalse();
    }

    @Test
    void what_comes_free_later_is_given_back_within_an_hour() {
        heap.isDue(400 * MIB, 300 * MIB);
        for (int i = 0; i < 1000; i++) {
            if (heap.isDue(400 * MIB, 300 * MIB)) {
                heap.collected(400 * MIB, 400 * MIB, 300 * MIB);
            }
        }
        int periods = 1;
        while (!heap.isDue(400 * MIB, 300 * MIB)) {
            periods++;
        }
        assertThat(periods).isLessThanOrEqualTo(PERIODS_A_DAY / 24 + 1);
        heap.collected(400 * MIB, 20 * MIB, 9 * MIB);
        heap.isDue(300 * MIB, 200 * MIB);
        assertThat(heap.isDue(300 * MIB, 200 * MIB))
                .as("no waiting after one that helped")
                .isTrue();
    }
}
