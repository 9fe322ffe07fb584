package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult.Type;

/// Evaluates a call of a function.
record FunctionCall(Evaluator evaluator, Expr.Call call, Grid grid) {
    private interface WindowFunction {
        double apply(Window window, int step);
    }

    void evaluate(Consumer<Row> out) {
        switch (call.name()) {
            case "time" -> out.accept(Evaluator.unlabelled(grid.seconds()));
            case "pi" -> out.accept(Evaluator.unlabelled(grid.filled(Math.PI)));
            case "vector" -> out.accept(Evaluator.unlabelled(scalar(0)));
            case "scalar" -> out.accept(Evaluator.unlabelled(onlyValue()));
            case "timestamp" -> timestamp(out);
            case "absent", "absent_over_time" -> absent(out);
            case "sort" -> sort(-1, out);
            case "sort_desc" -> sort(1, out);
            case "clamp" -> clamp(scalar(1), scalar(2), out);
            case "clamp_min" -> clamp(scalar(1), grid.filled(Double.POSITIVE_INFINITY), out);
            case "clamp_max" -> clamp(grid.filled(Double.NEGATIVE_INFINITY), scalar(1), out);
            case "round" -> round(call.children().size() > 1 ? scalar(1) : grid.filled(1), out);
            case "label_replace" -> relabel(LabelFunctions.replace(call, evaluator.query), out);
            case "label_join" -> relabel(LabelFunctions.join(call, evaluator.query), out);
            case "histogram_quantile", "histogram_fraction" -> new Histograms(evaluator, call, grid).evaluate(out);
            case "predict_linear" -> {
                double[] ahead = scalar(1);
                overTime(0, (window, i) -> RangeFunctions.predict(window, grid.time(i), ahead[i]), out);
            }
            case "quantile_over_time" -> {
                double[] q = evaluator.quantiles(call.argument(0), grid);
                overTime(1, (window, i) -> Statistics.quantile(q[i], window.copyValues(), window.count()), out);
            }
            default -> fromTable(call.name(), out);
        }
    }

    private void fromTable(String name, Consumer<Row> out) {
        if (RangeFunctions.PLAIN.containsKey(name)) {
            ToDoubleFunction<Window> function = RangeFunctions.PLAIN.get(name);
            overTime(0, (window, _) -> function.applyAsDouble(window), out);
        } else if (Histograms.NATIVE_ONLY.contains(name)) {
            evaluator.query.warn(
                    name + " reads native histograms, which are not stored. Use the series _sum and _count.");
        } else {
            DoubleUnaryOperator function = ValueFunctions.MATH.getOrDefault(name, ValueFunctions.CALENDAR.get(name));
            Expr input = call.children().isEmpty() ? new Expr.Call(Type.SCALAR, "time", List.of()) : call.argument(0);
            evaluator.map(input, grid, (value, _) -> function.applyAsDouble(value), out);
        }
    }

    private double[] scalar(int argument) {
        return evaluator.scalar(call.argument(argument), grid);
    }

    private void overTime(int argument, WindowFunction function, Consumer<Row> out) {
        var ranged = (Expr.Ranged) call.argument(argument);
        boolean keepsName = call.name().equals("last_over_time") || call.name().equals("first_over_time");
        boolean constant =
                ranged.shift().anchor() != Expr.Anchor.NONE && call.children().size() == 1;
        new RangeReader(evaluator, ranged, grid).forEach(window -> {
            double[] values = new double[grid.size()];
            for (int i = 0; i < (constant ? 1 : values.length); i++) {
                window.moveTo(grid.time(i));
                evaluator.query.worked(window.count());
                values[i] = window.count() == 0 ? Row.ABSENT : function.apply(window, i);
            }
            if (constant) {
                Arrays.fill(values, values[0]);
            }
            out.accept(new Row(window.labels, window.derived || !keepsName, values));
        });
    }

    /// At each step, the value of the only series; otherwise NaN.
    private double[] onlyValue() {
        double[] only = grid.filled(Double.NaN);
        var seen = new BitSet();
        evaluator.rows(call.argument(0), grid, row -> {
            for (int i = 0; i < only.length; i++) {
                if (Row.isPresent(row.values()[i])) {
                    only[i] = seen.get(i) ? Double.NaN : row.values()[i];
                    seen.set(i);
                }
            }
        });
        return only;
    }

    private void timestamp(Consumer<Row> out) {
        if (call.argument(0) instanceof Expr.Selector selector) {
            evaluator.select(selector, grid, true, out);
        } else {
            evaluator.map(call.argument(0), grid, (_, i) -> grid.time(i) / 1000.0, out);
        }
    }

    private void absent(Consumer<Row> out) {
        var seen = new BitSet();
        Expr input = call.argument(0);
        if (input instanceof Expr.Ranged) {
            overTime(0, (_, _) -> 1, row -> row.mark(seen));
        } else {
            evaluator.rows(input, grid, row -> row.mark(seen));
        }
        double[] values = grid.filled(1);
        seen.stream().forEach(i -> values[i] = Row.ABSENT);
        out.accept(new Row(LabelFunctions.ofAbsent(input), false, values));
    }

    /// Only the result of an instant query has an order.
    private void sort(int sign, Consumer<Row> out) {
        if (grid.size() > 1) {
            evaluator.rows(call.argument(0), grid, out);
            return;
        }
        List<Row> rows = new ArrayList<>();
        evaluator.rows(call.argument(0), grid, row -> {
            rows.add(row);
            evaluator.query.checkSeries(rows.size());
        });
        rows.sort(Comparator.comparingDouble(row -> -sign * row.values()[0]));
        rows.forEach(out);
    }

    private void clamp(double[] least, double[] most, Consumer<Row> out) {
        evaluator.map(call.argument(0), grid, (value, i) -> ValueFunctions.clamp(value, least[i], most[i]), out);
    }

    private void round(double[] multiples, Consumer<Row> out) {
        evaluator.map(call.argument(0), grid, (value, i) -> ValueFunctions.round(value, multiples[i]), out);
    }

    private void relabel(LabelFunctions.Rewrite rewrite, Consumer<Row> out) {
        String target = call.text(1);
        evaluator.rows(call.argument(0), grid, row -> {
            Optional<String> value = rewrite.apply(row.labels());
            if (value.isEmpty()) {
                out.accept(row);
                return;
            }
            // A label that the query made counts like samples, as it may be long and is not shared with the store.
            evaluator.query.hold(value.get().length() / Double.BYTES);
            boolean derived = row.derived() && !target.equals(Labels.NAME);
            out.accept(new Row(row.labels().with(target, value.get()), derived, row.values()));
        });
    }
}
