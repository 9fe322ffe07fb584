package network.mycelium.trust.core;

import java.time.Duration;

/// How much evidence counts.
///
/// @param correct what the score gains by it
/// @param wrong what it loses
/// @param absent what it loses
/// @param goodHalfLife after which what went well counts half
/// @param badHalfLife after which what did not counts half; longer, so that nobody recovers by waiting
public record Weights(double correct, double wrong, double absent, Duration goodHalfLife, Duration badHalfLife) {
    public static final Weights DEFAULT = new Weights(0.01, 0.05, 0.02, Duration.ofDays(30), Duration.ofDays(90));

    public Weights {
        if (!(correct >= 0 && correct <= 1 && wrong > 0 && wrong <= 1 && absent >= 0 && absent <= wrong)) {
            throw new IllegalArgumentException(
                    "the weights of evidence are from 0 to 1, absence at most as much as a failure, not correct %s, wrong %s, absent %s"
                            .formatted(correct, wrong, absent));
        }
        if (!goodHalfLife.isPositive() || !badHalfLife.isPositive()) {
            throw new IllegalArgumentException("the half-life must be positive");
        }
    }
}
