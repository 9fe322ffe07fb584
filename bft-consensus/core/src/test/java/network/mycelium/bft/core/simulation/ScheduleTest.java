package network.mycelium.bft.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.RandomFaults;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Validators under random faults, and with liars among them.
class ScheduleTest {
    private static final SimplexConfig SHORT_JOURNAL =
            new SimplexConfig(Duration.ofMillis(100), 1 << 20, 20_000, 50_000, 5_000);

    private static BftSimulation group(long seed, int size) {
        Conditions conditions = seed % 2 == 0 ? Conditions.LOCAL.datagrams(0.02, 0.02) : Conditions.LOCAL;
        var group = new BftSimulation(seed, conditions, SHORT_JOURNAL, size);
        group.client(Duration.ofMillis(30));
        return group;
    }

    private static long survive(long seed) {
        int size = seed % 3 == 0 ? 7 : 4;
        BftSimulation group = group(seed, size);
        group.play(new RandomFaults(group.simulation.random(), size).scenario(Duration.ofSeconds(15)));
        return group.simulation.fingerprint();
    }

    @Test
    void validators_survive_random_faults() {
        Seeds.each(100, ScheduleTest::survive);
    }

    @Test
    void the_same_seed_gives_the_same_run() {
        Seeds.each(3, seed -> assertThat(survive(seed)).isEqualTo(survive(seed)));
    }

    @ParameterizedTest
    @EnumSource
    void a_liar_stops_nobody(Lie lie) {
        Seeds.each(3, seed -> {
            // Over streams: with one vote less than all, each that is lost costs a time-out.
            BftSimulation group = group(seed | 1, 4);
            SimulatedValidator liar = group.validator(Math.floorMod(seed, 4));
            liar.lie = lie;
            group.run(Duration.ofSeconds(3));
            for (int second = 0; second < 5; second++) {
                group.goesOn(Duration.ofSeconds(1));
            }
            group.settles();
        });
    }
}
