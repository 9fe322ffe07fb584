package network.mycelium.identity.provider.seed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeedReadScheduleTest {
    private final SeedReadSchedule times = new SeedReadSchedule(0);
    private long second;

    /// At which seconds it looks.
    private List<Long> looks(int connections, int others, Duration within) {
        List<Long> at = new ArrayList<>();
        long begin = second;
        for (; second < begin + within.toSeconds(); second++) {
            if (times.isDue(connections, others, Duration.ofSeconds(second).toNanos())) {
                at.add(second - begin);
            }
        }
        return at;
    }

    @Test
    void a_node_that_is_alone_looks_soon_and_then_ever_later() {
        List<Long> looks = looks(0, 5, Duration.ofHours(2));
        assertThat(looks).startsWith(3L, 9L, 21L, 45L, 93L);
        assertThat(looks.getLast() - looks.get(looks.size() - 2)).isEqualTo(600);
    }

    @Test
    void a_node_that_lost_all_looks_soon_again() {
        looks(0, 5, Duration.ofHours(1));
        assertThat(looks(3, 5, Duration.ofMinutes(4))).containsExactly(60L, 180L);
        assertThat(looks(0, 5, Duration.ofSeconds(10))).containsExactly(3L, 9L);
    }

    @Test
    void nobody_looks_who_has_enough() {
        assertThat(looks(5, 5, Duration.ofHours(1))).isEmpty();
        assertThat(looks(8, 1_000, Duration.ofHours(1))).isEmpty();
        assertThat(looks(0, 0, Duration.ofHours(1))).isEmpty();
    }

    @Test
    void a_node_that_sleeps_until_its_deadline_counts_from_the_loss_of_a_connection() {
        assertThat(times.isDue(5, 5, 0)).isFalse();
        long lost = Duration.ofSeconds(59).toNanos();

        assertThat(times.isDue(4, 5, lost)).isFalse();

        assertThat(times.left(lost)).isEqualTo(SeedReadSchedule.SOME);
        assertThat(times.isDue(4, 5, lost + times.left(lost).toNanos())).isTrue();
    }
}
