package network.mycelium.telemetry.core.detect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.telemetry.core.detect.ForecastModel.HoltWinters;
import network.mycelium.telemetry.core.detect.ForecastModel.Linear;
import network.mycelium.telemetry.core.detect.ForecastModel.SeasonalNaive;

/// The next values of a series, by the model that predicted its past best.
///
/// @param error the model's mean absolute error in the back-test
/// @param testedSteps how far ahead the back-test looked; with little history, fewer steps than the forecast has
public record Forecast(String model, List<Point> points, double error, int testedSteps) {
    /// A forecast needs this many values.
    public static final int LEAST_VALUES = 12;
    /// The share of the back-test's errors that lie within the interval.
    public static final double COVERAGE = 0.9;

    private static final int MOST_ORIGINS = 48;
    /// The interval's width is estimated separately for this many parts of the horizon.
    private static final int PARTS = 4;
    /// A more complex model has to be this much better.
    private static final double GAIN = 0.99;

    /// An expected value and its interval.
    public record Point(double value, double low, double high) {}

    /// @param values finite, evenly spaced, and at least [#LEAST_VALUES]
    /// @param season the values in one cycle; seasonal models need two cycles of history
    public static Forecast of(double[] values, int season, int steps) {
        int size = values.length;
        if (size < LEAST_VALUES || steps < 1) {
            throw new IllegalArgumentException("A forecast needs %d values and one step.".formatted(LEAST_VALUES));
        }
        boolean seasonal = season > 1 && size >= 2 * season;
        int first = Math.max(size / 3, seasonal ? Math.min(2 * season, size - season) : 0);
        int tested = Math.min(steps, (size - first + 1) / 2);
        int count = Math.min(MOST_ORIGINS, size - tested - first + 1);
        int[] origins = IntStream.range(0, count)
                .map(i -> first + i * (size - tested - first) / Math.max(1, count - 1))
                .toArray();

        List<ForecastModel> models = candidates(seasonal ? season : 1, size, tested);
        ForecastModel best = models.getFirst();
        double least = Double.POSITIVE_INFINITY;
        // Rounding errors do not decide.
        double noise = 1e-12 * Arrays.stream(values).map(Math::abs).max().orElseThrow();
        for (ForecastModel model : models) {
            double error = Arrays.stream(errors(model, values, origins, tested)).sum() / (count * tested);
            if (error < GAIN * least - noise) {
                best = model;
                least = error;
            }
        }
        double[] expected = best.predict(values, new int[] {size}, steps)[0];
        double[] widths = widths(errors(best, values, origins, tested), count, tested, steps);
        double floor = Arrays.stream(values).allMatch(value -> value >= 0) ? 0 : Double.NEGATIVE_INFINITY;
        List<Point> points = IntStream.range(0, steps)
                .mapToObj(i -> new Point(
                        Math.max(floor, expected[i]),
                        Math.max(floor, expected[i] - widths[i]),
                        Math.max(floor, expected[i] + widths[i])))
                .toList();
        return new Forecast(best.name(), points, least, tested);
    }

    /// The simplest come first.
    private static List<ForecastModel> candidates(int season, int size, int tested) {
        List<ForecastModel> models = new ArrayList<>();
        models.add(new Linear(size));
        models.add(new Linear(Math.max(LEAST_VALUES, 2 * tested)));
        if (season > 1) {
            models.add(new SeasonalNaive(season));
        }
        for (int cycle : season > 1 ? List.of(1, season) : List.of(1)) {
            for (double alpha : new double[] {0.002, 0.02, 0.1, 0.4, 0.9}) {
                for (double gamma : cycle > 1 ? new double[] {0.1, 0.4} : new double[] {0}) {
                    for (double carry : new double[] {0, 0.9}) {
                        models.add(new HoltWinters(cycle, alpha, 0, gamma, carry, true));
                        models.add(new HoltWinters(cycle, alpha, 0, gamma, carry, false));
                        models.add(new HoltWinters(cycle, alpha, alpha / Math.max(20, cycle), gamma, carry, false));
                    }
                }
            }
        }
        return models;
    }

    /// The absolute errors from each origin, ordered by the distance from it.
    private static double[] errors(ForecastModel model, double[] values, int[] origins, int steps) {
        double[][] predicted = model.predict(values, origins, steps);
        double[] errors = new double[origins.length * steps];
        for (int i = 0; i < origins.length; i++) {
            for (int step = 0; step < steps; step++) {
                errors[step * origins.length + i] = Math.abs(predicted[i][step] - values[origins[i] + step]);
            }
        }
        return errors;
    }

    /// Half the interval at each step. It never narrows, and grows in proportion beyond the tested steps.
    private static double[] widths(double[] errors, int origins, int tested, int steps) {
        double[] widths = new double[steps];
        int parts = Math.min(PARTS, tested);
        double width = 0;
        for (int part = 0; part < parts; part++) {
            int from = part * tested / parts;
            int to = (part + 1) * tested / parts;
            double[] sorted =
                    Arrays.stream(errors, from * origins, to * origins).sorted().toArray();
            width = Math.max(width, sorted[Math.min(sorted.length - 1, (int) (COVERAGE * sorted.length))]);
            Arrays.fill(widths, from, to, width);
        }
        for (int step = tested; step < steps; step++) {
            widths[step] = width * (step + 1) / tested;
        }
        return widths;
    }
}
