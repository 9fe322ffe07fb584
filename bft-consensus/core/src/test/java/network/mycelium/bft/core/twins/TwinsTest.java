package network.mycelium.bft.core.twins;

import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Twins (Bano and others, "Twins: BFT systems made robust", 2021): faulty validators are two correct ones with
/// one key, and the partitions decide what each of them says to whom. There is never a fork, and after healing
/// all go on.
class TwinsTest {
    private static final int DECISIONS = 10;
    private static final Symmetry SYMMETRY = new Symmetry();

    private static void play(TwinScenario scenario) {
        try {
            new TwinGroup(scenario).play(DECISIONS);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("scenario " + scenario + ": " + e.getMessage(), e);
        }
    }

    private static void sample(int validators, int scenarios) {
        Seeds.each(100, seed -> {
            var random = new Random(seed);
            for (int i = 0; i < scenarios / 100; i++) {
                play(TwinScenario.random(validators, random));
            }
        });
    }

    @Test
    void four_validators_of_which_one_has_a_twin_never_fork() {
        sample(4, 20_000);
    }

    /// All that differ in more than the names of the correct validators.
    @Test
    @EnabledIfSystemProperty(named = "twins", matches = "all")
    void four_validators_never_fork_whatever_the_partitions_and_leaders_are() {
        int choices = TwinScenario.choices(4);
        IntStream.range(0, choices * choices * choices * choices)
                .parallel()
                .mapToObj(number -> new int[] {
                    number % choices,
                    number / choices % choices,
                    number / choices / choices % choices,
                    number / choices / choices / choices
                })
                .filter(SYMMETRY::isFirst)
                .forEach(rounds -> play(TwinScenario.of(4, rounds)));
    }

    @Test
    void seven_validators_of_which_two_have_twins_never_fork() {
        sample(7, 500);
    }
}
