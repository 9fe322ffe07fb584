package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionProbeTest {
    private static final int MANY = 10_000;

    /// How many members dial, if all look once.
    private static double dials(int living, int dead) {
        var random = new Random(3);
        return living
                * (double) IntStream.range(0, MANY)
                        .filter(i -> PartitionProbe.isDue(living, dead, random))
                        .count()
                / MANY;
    }

    @Test
    void nobody_is_dialled_while_nobody_is_dead() {
        assertThat(dials(1000, 0)).isZero();
    }

    @Test
    void in_a_small_network_every_member_dials() {
        assertThat(dials(3, 2)).isEqualTo(3);
        assertThat(PartitionProbe.isDue(0, 2, new Random(1))).isTrue();
    }

    @Test
    void one_that_is_switched_off_is_dialled_by_few_and_half_a_network_by_many() {
        assertThat(dials(1000, 1)).isBetween(3.0, 7.0);
        assertThat(dials(500, 500)).isBetween(45.0, 65.0);
    }
}
