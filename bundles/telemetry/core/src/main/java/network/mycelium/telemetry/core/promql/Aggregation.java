package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.telemetry.core.promql.syntax.Aggregator;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;

/// Evaluates an aggregation. Only `quantile` keeps its whole input in memory.
record Aggregation(Evaluator evaluator, Expr.Aggregate aggregate, Grid grid) {
    void evaluate(Consumer<Row> out) {
        switch (aggregate.operator()) {
            case TOPK, BOTTOMK -> rank(out);
            case QUANTILE -> quantile(out);
            case COUNT_VALUES -> countValues(out);
            default -> fold(out);
        }
    }

    private Labels key(Row row) {
        return aggregate.grouping().key(row.labels());
    }

    private Accumulator accumulator() {
        return new Accumulator(aggregate.operator(), grid.size());
    }

    private void fold(Consumer<Row> out) {
        var groups = new Groups<Accumulator>(evaluator.query);
        evaluator.rows(
                aggregate.input(),
                grid,
                row -> groups.get(key(row), grid.size(), this::accumulator).add(row));
        groups.drain((labels, group) -> out.accept(group.finish(labels)));
    }

    private void countValues(Consumer<Row> out) {
        String label = ((Expr.Text) aggregate.parameter()).value();
        if (label.isEmpty()) {
            throw new QueryException(Kind.EXECUTION, "count_values needs the name of a label for the values.");
        }
        var groups = new Groups<Accumulator>(evaluator.query);
        evaluator.rows(aggregate.input(), grid, row -> {
            Labels key = aggregate.grouping().key(row.resultLabels());
            double[] values = row.values();
            Accumulator group = null;
            for (int i = 0; i < values.length; i++) {
                if (!Row.isPresent(values[i])) {
                    group = null;
                    continue;
                }
                if (group == null || Double.compare(values[i], values[i - 1]) != 0) {
                    group = groups.get(key.with(label, PromQl.plain(values[i])), grid.size(), this::accumulator);
                }
                group.add(i, values[i]);
            }
        });
        groups.drain((labels, group) -> out.accept(group.finish(labels)));
    }

    private void quantile(Consumer<Row> out) {
        double[] quantiles = evaluator.quantiles(aggregate.parameter(), grid);
        var groups = new Groups<List<Row>>(evaluator.query);
        evaluator.rows(aggregate.input(), grid, row -> {
            groups.hold(grid.size());
            groups.get(key(row), 0, ArrayList::new).add(row);
        });
        groups.drain((labels, rows) -> {
            double[] result = new double[grid.size()];
            double[] column = new double[rows.size()];
            for (int i = 0; i < result.length; i++) {
                int size = 0;
                for (Row row : rows) {
                    column[size] = row.values()[i];
                    size += Row.isPresent(column[size]) ? 1 : 0;
                }
                result[i] = size == 0 ? Row.ABSENT : Statistics.quantile(quantiles[i], column, size);
            }
            out.accept(new Row(labels, rows.getFirst().derived(), result));
        });
    }

    private void rank(Consumer<Row> out) {
        double[] places = evaluator.scalar(aggregate.parameter(), grid);
        if (Arrays.stream(places).anyMatch(k -> !(Math.abs(k) < 0x1p63))) {
            throw new QueryException(Kind.EXECUTION, "The first argument of topk or bottomk must be a count.");
        }
        int sign = aggregate.operator() == Aggregator.TOPK ? 1 : -1;
        var groups = new Groups<Ranking>(evaluator.query);
        evaluator.rows(aggregate.input(), grid, row -> {
            Ranking ranking =
                    groups.get(key(row), grid.size() / 2, () -> new Ranking(evaluator.query, grid, places, sign));
            groups.hold(ranking.add(row));
        });
        groups.drain((_, ranking) -> ranking.finish(out));
    }
}
