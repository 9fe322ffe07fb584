package network.mycelium.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SimulationTest {
    private static long run(long seed) {
        var simulation = new Simulation(seed);
        simulation.every(
                Duration.ofMillis(10),
                () -> simulation.record(simulation.random().nextInt()));
        simulation.run(Duration.ofSeconds(1));
        return simulation.fingerprint();
    }

    @Test
    void the_fingerprint_is_that_of_the_seed() {
        Set<Long> different = new HashSet<>();
        for (long seed = 0; seed < 100; seed++) {
            assertThat(run(seed)).isEqualTo(run(seed));
            different.add(run(seed));
        }
        assertThat(different).hasSize(100);
    }

    @Test
    void a_failure_tells_seed_and_time() {
        var simulation = new Simulation(42);
        simulation.after(1_500_000, () -> {
            throw new IllegalStateException("two leaders");
        });
        assertThatThrownBy(() -> simulation.run(Duration.ofSeconds(2)))
                .isInstanceOf(AssertionError.class)
                .hasMessage("seed 42, after 1.500000 s: two leaders");
    }
}
