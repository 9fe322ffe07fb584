package network.mycelium.trust.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import network.mycelium.testing.Seeds;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Standing;
import network.mycelium.trust.core.Scoring.Seen;
import org.junit.jupiter.api.Test;

class ScoringTest {
    private static final Instant NOW = Instant.parse("2026-12-18T00:00:00Z");

    private final Scoring scoring = new Scoring(Weights.DEFAULT);

    private Standing standing(List<Seen> evidence) {
        return scoring.standing(evidence, 1, NOW);
    }

    private static List<Seen> times(int times, Aspect aspect, Outcome outcome) {
        return Collections.nCopies(times, new Seen(aspect, outcome, NOW));
    }

    @Test
    void a_newcomer_has_half_the_score_and_little_power() {
        Standing newcomer = standing(List.of());
        assertThat(newcomer.score()).isEqualTo(0.5);
        assertThat(newcomer.terms().values()).containsOnly(0.5);
        assertThat(newcomer.lowerBound()).isBetween(0.2, 0.3);
    }

    @Test
    void the_score_moves_by_the_weights_and_stays_within_its_bounds() {
        List<Seen> evidence = new ArrayList<>(times(3, Aspect.ACCURACY, Outcome.CORRECT));
        assertThat(standing(evidence).score()).isCloseTo(0.53, within(1e-9));
        evidence.addAll(times(1, Aspect.ACCURACY, Outcome.WRONG));
        evidence.addAll(times(1, Aspect.RELIABILITY, Outcome.ABSENT));
        assertThat(standing(evidence).score()).isCloseTo(0.46, within(1e-9));
        evidence.addAll(times(100, Aspect.ACCURACY, Outcome.WRONG));
        assertThat(standing(evidence).score()).isZero();
        evidence.addAll(times(200, Aspect.ACCURACY, Outcome.CORRECT));
        assertThat(standing(evidence).score()).isEqualTo(1);
    }

    @Test
    void power_takes_good_evidence_in_what_counts() {
        List<Seen> proved = new ArrayList<>();
        for (Aspect aspect : Aspect.values()) {
            proved.addAll(times(50, aspect, Outcome.CORRECT));
        }
        assertThat(standing(proved).lowerBound()).isGreaterThan(0.9);
        assertThat(standing(times(50, Aspect.COMPLIANCE, Outcome.CORRECT)).lowerBound())
                .as("in the least of the aspects alone")
                .isLessThan(0.4);
    }

    @Test
    void nobody_has_more_power_than_who_admitted_him() {
        assertThat(scoring.standing(times(100, Aspect.ACCURACY, Outcome.CORRECT), 0.1, NOW)
                        .lowerBound())
                .isEqualTo(0.1);
    }

    @Test
    void failures_are_forgotten_more_slowly_than_successes() {
        Instant before = NOW.minus(Duration.ofDays(90));
        List<Seen> old = List.of(
                new Seen(Aspect.ACCURACY, Outcome.CORRECT, before), new Seen(Aspect.ACCURACY, Outcome.WRONG, before));
        assertThat(standing(old).terms().get(Aspect.ACCURACY)).isLessThan(0.5);
    }

    @Test
    void good_evidence_never_lowers_a_value_and_bad_evidence_never_raises_one() {
        long seed = Seeds.first();
        var random = new Random(seed);
        for (int round = 0; round < 5_000; round++) {
            List<Seen> evidence = new ArrayList<>();
            for (int i = random.nextInt(40); i > 0; i--) {
                evidence.add(seen(random, Outcome.values()[random.nextInt(3)]));
            }
            Standing before = standing(evidence);
            Outcome more = Outcome.values()[random.nextInt(3)];
            evidence.add(seen(random, more));
            Standing after = standing(evidence);
            int sign = more == Outcome.CORRECT ? 1 : -1;
            String shown = "seed %d, round %d, %s".formatted(seed, round, more);
            assertThat(sign * (after.score() - before.score())).as(shown).isGreaterThan(-1e-9);
            assertThat(sign * (after.lowerBound() - before.lowerBound()))
                    .as(shown)
                    .isGreaterThan(-1e-9);
            assertThat(after.lowerBound()).as(shown).isBetween(0.0, 1.0);
        }
    }

    private static Seen seen(Random random, Outcome outcome) {
        return new Seen(
                Aspect.values()[random.nextInt(Aspect.values().length)],
                outcome,
                NOW.minusSeconds(random.nextInt(20_000_000)));
    }

    @Test
    void who_lies_every_second_time_is_known_after_fifty_rounds() {
        var random = new Random(1);
        List<Seen> liar = new ArrayList<>();
        for (int round = 0; round < 50; round++) {
            liar.add(new Seen(Aspect.ACCURACY, random.nextBoolean() ? Outcome.WRONG : Outcome.CORRECT, NOW));
        }
        assertThat(standing(liar).score()).isLessThan(0.3);
    }

    @Test
    void weights_that_make_no_sense_are_refused() {
        assertThatThrownBy(() -> new Weights(0.01, 0, 0, Duration.ofDays(1), Duration.ofDays(1)))
                .hasMessageContaining("from 0 to 1");
        assertThatThrownBy(() -> new Weights(0.01, 0.05, 0.02, Duration.ZERO, Duration.ofDays(1)))
                .hasMessageContaining("half-life");
    }
}
