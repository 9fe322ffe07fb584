package network.mycelium.ram.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.RandomFaults;
import network.mycelium.simulation.Scenario;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A guest and its backup under faults.
class SurvivalTest {
    /// Longer than two epochs, in steps of a tenth of a millisecond.
    private static final int STEPS = 150;

    private static GuestSimulation world(long seed) {
        return new GuestSimulation(seed, seed % 2 == 0 ? Conditions.LOCAL : Conditions.LOCAL.datagrams(0.01, 0.01));
    }

    @Test
    void no_page_differs_in_ten_thousand_epochs() {
        Seeds.each(1, seed -> {
            GuestSimulation world = world(seed);
            world.await(Duration.ofMinutes(10), "10,000 epochs", () -> world.epochs >= 10_000);
            assertThat(world.lost).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void the_guest_survives_a_crash_at_each_step_of_an_epoch(int victim) {
        long first = Seeds.first();
        for (int step = 0; step < STEPS; step++) {
            GuestSimulation world = world(2 * (first + step));
            world.awaitSafe();
            world.run(Duration.ofNanos(step * 100_000L));
            world.nodes.get(victim).machine.crash();
            world.awaitHeard(Duration.ofMillis(500));
            world.nodes.get(victim).machine.start();
            world.run(Duration.ofMillis(200));
            assertThat(world.lost)
                    .as("seed %d, step %d", 2 * (first + step), step)
                    .isZero();
        }
    }

    @Test
    void one_line_is_heard_whatever_happens() {
        Seeds.each(40, seed -> {
            GuestSimulation world = world(seed);
            world.awaitSafe();
            Scenario scenario =
                    new RandomFaults(world.simulation.random(), 3, "migrate", "leave").scenario(Duration.ofSeconds(30));
            world.faults.play(scenario);
            world.run(scenario.end().plusMillis(1));
            world.faults.healAll();
            world.awaitSafe();
            world.awaitHeard(Duration.ofSeconds(1));
        });
    }
}
