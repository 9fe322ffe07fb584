package network.mycelium.trust.core;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Standing;

/// Scores a subject from its observations. The package comment has the formula.
public final class Scoring {
    private static final double START = 0.5;
    /// Of the normal distribution: 95 % lie above.
    private static final double CONFIDENCE = 1.645;

    private final Weights weights;

    /// A piece of evidence, without its words.
    public record Seen(Aspect aspect, Outcome outcome, Instant time) {}

    private static final class Tally {
        private double good;
        private double bad;

        double mean() {
            return (good + 1) / (good + bad + 2);
        }

        double variance() {
            return mean() * (1 - mean()) / (good + bad + 3);
        }
    }

    public Scoring(Weights weights) {
        this.weights = weights;
    }

    /// @param evidence in its order
    /// @param sponsor the lower bound of the member that admitted the subject, or 1 if there is none
    public Standing standing(List<Seen> evidence, double sponsor, Instant now) {
        double score = START;
        Map<Aspect, Tally> tallies = new EnumMap<>(Aspect.class);
        for (Aspect aspect : Aspect.values()) {
            tallies.put(aspect, new Tally());
        }
        for (Seen seen : evidence) {
            score = Math.clamp(score + change(seen.outcome()), 0, 1);
            Tally tally = tallies.get(seen.aspect());
            switch (seen.outcome()) {
                case CORRECT -> tally.good += left(seen, weights.goodHalfLife(), now);
                case WRONG -> tally.bad += left(seen, weights.badHalfLife(), now);
                case ABSENT -> tally.bad += weights.absent() / weights.wrong() * left(seen, weights.badHalfLife(), now);
            }
        }
        double sum = 0;
        double variance = 0;
        Map<Aspect, Double> terms = new EnumMap<>(Aspect.class);
        for (var entry : tallies.entrySet()) {
            double weight = entry.getKey().weight();
            terms.put(entry.getKey(), entry.getValue().mean());
            sum += weight * entry.getValue().mean();
            variance += weight * weight * entry.getValue().variance();
        }
        double bound = Math.clamp(sum - CONFIDENCE * Math.sqrt(variance), 0, sponsor);
        return new Standing(score, terms, bound, evidence.size());
    }

    private double change(Outcome outcome) {
        return switch (outcome) {
            case CORRECT -> weights.correct();
            case WRONG -> -weights.wrong();
            case ABSENT -> -weights.absent();
        };
    }

    /// How much of it still counts. What lies in the future, by a clock that was set back, counts whole.
    private static double left(Seen seen, Duration halfLife, Instant now) {
        double lives = Math.max(0, Duration.between(seen.time(), now).toSeconds()) / (double) halfLife.toSeconds();
        return StrictMath.pow(0.5, lives);
    }
}
