package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult.Type;
import network.mycelium.telemetry.series.Sample;

/// Evaluates an expression at all steps of a grid, and passes on each series as soon as it is complete.
final class Evaluator {
    /// A selector sees a sample for this many milliseconds.
    private static final long LOOKBACK = 300_000;

    final Query query;

    Evaluator(Query query) {
        this.query = query;
    }

    /// Produces the rows of an instant vector. A scalar is one row without labels.
    void rows(Expr expr, Grid grid, Consumer<Row> receiver) {
        Consumer<Row> out = row -> {
            query.worked(grid.size());
            receiver.accept(row);
        };
        query.hold(grid.size());
        switch (expr) {
            case Expr.Constant constant -> out.accept(unlabelled(grid.filled(constant.value())));
            case Expr.Selector selector -> select(selector, grid, false, out);
            case Expr.Negation negation -> map(negation.operand(), grid, (value, _) -> -value, out);
            case Expr.Binary binary -> new BinaryOperation(this, binary, grid).evaluate(out);
            case Expr.Aggregate aggregate -> new Aggregation(this, aggregate, grid).evaluate(out);
            case Expr.Call call -> new FunctionCall(this, call, grid).evaluate(out);
            case Expr.Text _, Expr.Ranged _ -> throw new IllegalStateException(expr.type() + " has no rows.");
        }
        query.release(grid.size());
    }

    static Row unlabelled(double[] values) {
        return new Row(Labels.EMPTY, false, values);
    }

    /// The value of a scalar at each step.
    double[] scalar(Expr expr, Grid grid) {
        List<Row> only = new ArrayList<>(1);
        rows(expr, grid, only::add);
        return only.getFirst().values();
    }

    /// A scalar that is meant to lie between 0 and 1.
    double[] quantiles(Expr expr, Grid grid) {
        double[] quantiles = scalar(expr, grid);
        Arrays.stream(quantiles)
                .filter(q -> !(q >= 0 && q <= 1))
                .findFirst()
                .ifPresent(q -> query.warn("A quantile lies between 0 and 1, but it is " + PromQl.number(q) + "."));
        return quantiles;
    }

    /// Computes a value from the value at a step. It may return [Row#ABSENT].
    interface Mapping {
        double apply(double value, int step);
    }

    /// Replaces each value of an expression.
    void map(Expr expr, Grid grid, Mapping mapping, Consumer<Row> out) {
        rows(expr, grid, row -> {
            replace(row, mapping);
            out.accept(row.derive());
        });
    }

    static void replace(Row row, Mapping mapping) {
        double[] values = row.values();
        for (int i = 0; i < values.length; i++) {
            if (Row.isPresent(values[i])) {
                values[i] = mapping.apply(values[i], i);
            }
        }
    }

    /// Produces the latest sample at each step: its value, or with `timestamps` its time in seconds.
    void select(Expr.Selector selector, Grid grid, boolean timestamps, Consumer<Row> out) {
        query.read(selector, grid, LOOKBACK, (labels, series) -> {
            double[] values = new double[grid.size()];
            int last = -1;
            for (int i = 0; i < values.length; i++) {
                long time = query.shifted(selector.shift(), grid.time(i));
                while (last + 1 < series.size() && series.time(last + 1) <= time) {
                    last++;
                }
                if (last < 0 || series.time(last) <= time - LOOKBACK || Sample.isStale(series.value(last))) {
                    values[i] = Row.ABSENT;
                } else {
                    values[i] = timestamps ? series.time(last) / 1000.0 : series.value(last);
                }
            }
            out.accept(new Row(labels, timestamps, values));
        });
    }

    /// As [#rows], but each series comes in one row.
    void wholeRows(Expr expr, Grid grid, Consumer<Row> out) {
        if (hasWholeRows(expr)) {
            rows(expr, grid, out);
            return;
        }
        var joined = new Groups<Row>(query);
        rows(expr, grid, row -> {
            Supplier<Row> empty = () -> new Row(row.labels(), row.derived(), grid.filled(Row.ABSENT));
            joined.get(row.labels(), grid.size(), empty).merge(row);
        });
        joined.drain((_, row) -> out.accept(row));
    }

    private static boolean hasWholeRows(Expr expr) {
        return switch (expr) {
            case Expr.Binary binary
            when binary.left().type() == Type.VECTOR && binary.right().type() == Type.VECTOR -> false;
            case Expr.Call call when call.name().startsWith("label_") -> false;
            case Expr.Aggregate aggregate when !aggregate.operator().ranks() -> true;
            default -> expr.children().stream().allMatch(Evaluator::hasWholeRows);
        };
    }
}
