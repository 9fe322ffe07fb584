package network.mycelium.ram.core.flow;

import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/// How much a guest is slowed as the buffer for its changes fills: not at all up to a threshold, then by a curve. A
/// full
/// buffer stops it, whatever the curve says.
///
/// @param threshold level from which it is slowed, from 0 to 1
/// @param maximum the largest fraction of time for which the guest is paused
/// @param curve from 0 at the threshold to 1 at a full buffer
public record Throttle(double threshold, double maximum, DoubleUnaryOperator curve) {
    public Throttle {
        if (!(threshold >= 0 && threshold < 1 && maximum >= 0 && maximum <= 1)) {
            throw new IllegalArgumentException(
                    "A throttle's threshold and maximum must be between 0 and 1, not %s and %s"
                            .formatted(threshold, maximum));
        }
    }

    public static Throttle linear(double threshold, double maximum) {
        return new Throttle(threshold, maximum, level -> level);
    }

    public static Throttle exponential(double threshold, double maximum, double exponent) {
        return new Throttle(threshold, maximum, level -> Math.pow(level, exponent));
    }

    /// @param points of a curve, each as two numbers from 0 to 1, in the order of the first; straight lines between
    public static Throttle custom(double threshold, double maximum, double... points) {
        if (points.length == 0 || points.length % 2 != 0) {
            throw new IllegalArgumentException(
                    "A throttle curve requires pairs of numbers, not %d numbers".formatted(points.length));
        }
        double[] curve = points.clone();
        return new Throttle(threshold, maximum, level -> between(level, curve));
    }

    /// Reads `linear 0.7 0.9`, `exponential 0.7 0.9 2` or `custom 0.7 0.9 0.5 0.1 1 1`: threshold, maximum, and
    /// what the curve takes.
    ///
    /// @throws IllegalArgumentException if it is none, with how one is written
    public static Throttle parse(String text) {
        List<String> words = List.of(text.strip().split("\\s+"));
        List<String> rest = words.subList(1, words.size());
        if (rest.stream().allMatch(word -> word.matches("\\d{1,3}(\\.\\d{1,9})?"))) {
            double[] numbers = rest.stream().mapToDouble(Double::parseDouble).toArray();
            String curve = words.getFirst();
            if (curve.equals("linear") && numbers.length == 2) {
                return linear(numbers[0], numbers[1]);
            } else if (curve.equals("exponential") && numbers.length == 3) {
                return exponential(numbers[0], numbers[1], numbers[2]);
            } else if (curve.equals("custom") && numbers.length > 2) {
                return custom(numbers[0], numbers[1], Arrays.copyOfRange(numbers, 2, numbers.length));
            }
        }
        throw new IllegalArgumentException(
                ("Invalid throttle \"%s\": expected linear 0.7 0.9, exponential 0.7 0.9 2, or custom 0.7 0.9"
                                + " 0.5 0.1 1 1")
                        .formatted(text));
    }

    private static double between(double level, double... points) {
        double x = 0;
        double y = 0;
        for (int i = 0; i < points.length; i += 2) {
            if (level <= points[i]) {
                return points[i] == x ? points[i + 1] : y + (points[i + 1] - y) * (level - x) / (points[i] - x);
            }
            x = points[i];
            y = points[i + 1];
        }
        return y;
    }

    /// The fraction of time for which the guest is paused.
    ///
    /// @param level of the buffer, from 0 to 1
    public double at(double level) {
        double over = (Math.min(level, 1) - threshold) / (1 - threshold);
        return over <= 0 ? 0 : maximum * Math.clamp(curve.applyAsDouble(over), 0, 1);
    }
}
