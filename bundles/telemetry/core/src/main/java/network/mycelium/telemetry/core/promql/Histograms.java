package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import network.mycelium.telemetry.core.promql.syntax.Expr;

/// Evaluates `histogram_quantile` and `histogram_fraction` over classic histograms, whose buckets have the label `le`.
final class Histograms {
    /// Functions that ignore floats, and so give nothing here.
    static final Set<String> NATIVE_ONLY =
            Set.of("histogram_avg", "histogram_count", "histogram_sum", "histogram_stddev", "histogram_stdvar");

    private static final String BOUND = "le";
    /// Relative differences between buckets below this come from rounding.
    private static final double TOLERANCE = 1e-12;

    private record Bucket(double bound, Row row) {}

    private final Evaluator evaluator;
    private final Expr.Call call;
    private final Grid grid;

    /// The upper bounds and cumulative counts of one histogram at one step.
    private double[] bounds = new double[0];

    private double[] counts = new double[0];
    private int size;

    Histograms(Evaluator evaluator, Expr.Call call, Grid grid) {
        this.evaluator = evaluator;
        this.call = call;
        this.grid = grid;
    }

    void evaluate(Consumer<Row> out) {
        boolean quantile = call.name().equals("histogram_quantile");
        double[] first =
                quantile ? evaluator.quantiles(call.argument(0), grid) : evaluator.scalar(call.argument(0), grid);
        double[] second = quantile ? first : evaluator.scalar(call.argument(1), grid);
        histograms().drain((labels, buckets) -> {
            buckets.sort(Comparator.comparingDouble(Bucket::bound));
            bounds = new double[buckets.size()];
            counts = new double[buckets.size()];
            double[] values = grid.filled(Row.ABSENT);
            for (int i = 0; i < values.length; i++) {
                load(buckets, i);
                if (size > 0) {
                    values[i] = quantile ? quantile(first[i]) : fraction(first[i], second[i]);
                }
            }
            out.accept(new Row(labels, true, values));
        });
    }

    private Groups<List<Bucket>> histograms() {
        var histograms = new Groups<List<Bucket>>(evaluator.query);
        evaluator.rows(call.children().getLast(), grid, row -> {
            double bound = bound(row.labels().get(BOUND));
            if (Double.isNaN(bound)) {
                evaluator.query.warn(call.name() + " ignores series whose label le is not a number. Keep le in sums.");
            } else {
                histograms.hold(grid.size());
                histograms.get(row.labels().without(BOUND), 0, ArrayList::new).add(new Bucket(bound, row));
            }
        });
        return histograms;
    }

    private static double bound(String text) {
        if (text.matches("(?i)[+-]?inf(inity)?")) {
            return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        return text.matches("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?") ? Double.parseDouble(text) : Double.NaN;
    }

    /// Takes the buckets that have a value at a step, and adds up those with the same bound.
    private void load(List<Bucket> buckets, int step) {
        size = 0;
        for (Bucket bucket : buckets) {
            double count = bucket.row.values()[step];
            if (!Row.isPresent(count)) {
                continue;
            }
            if (size > 0 && bounds[size - 1] == bucket.bound) {
                counts[size - 1] += count;
            } else {
                bounds[size] = bucket.bound;
                counts[size++] = count;
            }
        }
    }

    private double quantile(double q) {
        if (!(q >= 0 && q <= 1)) {
            return Statistics.outOfRange(q);
        }
        // Buckets that were read at different moments may fall, which cumulative counts cannot.
        for (int i = 1; i < size; i++) {
            double rise = counts[i] - counts[i - 1];
            if (rise < 0 || rise < TOLERANCE * (Math.abs(counts[i]) + Math.abs(counts[i - 1]))) {
                counts[i] = counts[i - 1];
            }
        }
        int last = size - 1;
        if (size < 2 || bounds[last] != Double.POSITIVE_INFINITY || counts[last] == 0) {
            return Double.NaN;
        }
        double rank = q * counts[last];
        int at = 0;
        while (at < last && !(counts[at] >= rank)) {
            at++;
        }
        if (at == last) {
            return bounds[last - 1];
        }
        if (at == 0) {
            return bounds[0] <= 0 ? bounds[0] : bounds[0] * (rank / counts[0]);
        }
        double share = (rank - counts[at - 1]) / (counts[at] - counts[at - 1]);
        return bounds[at - 1] + (bounds[at] - bounds[at - 1]) * share;
    }

    private double fraction(double lower, double upper) {
        double total = counts[size - 1];
        if (bounds[size - 1] != Double.POSITIVE_INFINITY || total == 0 || Double.isNaN(lower) || Double.isNaN(upper)) {
            return Double.NaN;
        }
        return lower >= upper ? 0 : (Math.min(rank(upper), total) - Math.min(rank(lower), total)) / total;
    }

    /// The interpolated number of observations up to a value. Those of an unbounded bucket lie at its infinite end.
    private double rank(double value) {
        double start = bounds[0] > 0 ? 0 : Double.NEGATIVE_INFINITY;
        double below = 0;
        for (int i = 0; i < size && value > start; i++) {
            if (value < bounds[i]) {
                return start == Double.NEGATIVE_INFINITY
                        ? counts[i]
                        : below + (counts[i] - below) * (value - start) / (bounds[i] - start);
            }
            start = bounds[i];
            below = counts[i];
        }
        return below;
    }
}
