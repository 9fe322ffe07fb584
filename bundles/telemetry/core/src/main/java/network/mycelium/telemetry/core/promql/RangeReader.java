package network.mycelium.telemetry.core.promql;

import java.util.function.Consumer;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;

/// Reads the series of a range selector or a subquery for all steps of a grid.
record RangeReader(Evaluator evaluator, Expr.Ranged ranged, Grid grid) {
    /// Passes a window at the start of each series in turn.
    void forEach(Consumer<Window> reader) {
        var window = new Window(evaluator.query, ranged);
        switch (ranged) {
            case Expr.RangeSelector range ->
                evaluator.query.read(range.selector(), grid, range.range(), (labels, series) -> {
                    window.reset(labels, false, series.size());
                    for (int i = 0; i < series.size(); i++) {
                        window.add(series.time(i), series.value(i));
                    }
                    reader.accept(window);
                });
            case Expr.Subquery subquery -> subquery(subquery, window, reader);
        }
    }

    /// A subquery's steps are multiples of its resolution, so one evaluation serves all outer steps.
    private void subquery(Expr.Subquery subquery, Window window, Consumer<Window> reader) {
        long step = subquery.step();
        long after = evaluator.query.shifted(subquery.shift(), grid.start()) - subquery.range();
        long first = Math.floorDiv(after, step) + 1;
        long steps = Math.floorDiv(evaluator.query.shifted(subquery.shift(), grid.end()), step) - first + 1;
        if (steps > QueryLimits.MAX_SUBQUERY_STEPS) {
            throw new QueryException(
                    Kind.LIMIT,
                    "A subquery has %s steps, and the limit is %s. Use a coarser resolution or a shorter range."
                            .formatted(steps, QueryLimits.MAX_SUBQUERY_STEPS));
        }
        if (steps == 0) {
            return;
        }
        var inner = new Grid(first * step, step, (int) steps);
        evaluator.wholeRows(subquery.inner(), inner, row -> {
            window.reset(row.labels(), row.derived(), inner.size());
            for (int i = 0; i < inner.size(); i++) {
                window.add(inner.time(i), row.values()[i]);
            }
            reader.accept(window);
        });
    }
}
