package network.mycelium.telemetry.core.promql;

import java.util.List;
import java.util.function.BooleanSupplier;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.core.series.SeriesSource;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryResult.Type;

/// Evaluates PromQL. Thread-safe. Times are milliseconds since 1970.
///
/// A query calls [SeriesSource#select] once for each selector. It then takes one series at a time through all steps,
/// so its memory depends on the size of the result rather than on the data that it reads.
public final class QueryEngine {
    private final QueryLimits limits;

    /// An engine that applies the limits to each query.
    public QueryEngine(QueryLimits limits) {
        this.limits = limits;
    }

    /// Evaluates an expression at one time. A vector is ordered by `sort`, `topk` and the like, or else by labels.
    ///
    /// @param expired asked regularly; the query ends when it answers true
    /// @throws QueryException if the query is invalid or reaches a limit
    public QueryResult instant(SeriesSource source, String expression, long time, BooleanSupplier expired) {
        Expr expr = Parser.parse(expression);
        checkTime(time);
        if (expr instanceof Expr.Text text) {
            return new QueryResult(Type.STRING, List.of(), text.value(), List.of(), List.of());
        }
        var grid = new Grid(time, 1, 1);
        var query = new Query(source, limits, expired, time, time);
        var evaluator = new Evaluator(query);
        var results = new Results(query);
        if (expr instanceof Expr.Ranged ranged) {
            new RangeReader(evaluator, ranged, grid).forEach(window -> {
                window.moveTo(time);
                results.add(window.toSeries());
            });
        } else {
            evaluator.rows(expr, grid, row -> results.add(row, grid));
        }
        return results.finish(expr.type(), !isOrdered(expr));
    }

    /// Evaluates an expression at `start`, and then every `step` milliseconds up to `end`.
    ///
    /// @param expired asked regularly; the query ends when it answers true
    /// @throws QueryException if the query is invalid or reaches a limit
    public QueryResult range(
            SeriesSource source, String expression, long start, long end, long step, BooleanSupplier expired) {
        Expr expr = Parser.parse(expression);
        if (expr.type() != Type.VECTOR && expr.type() != Type.SCALAR) {
            throw new QueryException(
                    Kind.INVALID,
                    "A range query needs an instant vector or a scalar, not %s.".formatted(Expr.describe(expr.type())));
        }
        Grid grid = grid(start, end, step);
        var query = new Query(source, limits, expired, start, end);
        var results = new Results(query);
        new Evaluator(query).rows(expr, grid, row -> results.add(row, grid));
        return results.finish(Type.MATRIX, true);
    }

    private Grid grid(long start, long end, long step) {
        checkTime(start);
        checkTime(end);
        if (end < start) {
            throw new QueryException(Kind.INVALID, "The end of the query is before its start.");
        }
        if (step <= 0) {
            throw new QueryException(Kind.INVALID, "The step of the query must be at least 1 ms.");
        }
        long steps = (end - start) / step;
        if (steps > limits.maxPoints()) {
            throw new QueryException(
                    Kind.LIMIT,
                    "The query has %s steps, and the limit is %s. Use a longer step or a shorter period."
                            .formatted(steps, limits.maxPoints()));
        }
        return new Grid(start, step, (int) steps + 1);
    }

    private static void checkTime(long time) {
        if (time < -QueryLimits.MAX_TIME || time > QueryLimits.MAX_TIME) {
            throw new QueryException(Kind.INVALID, "The time " + time + " ms is too far from 1970.");
        }
    }

    private static boolean isOrdered(Expr expr) {
        return switch (expr) {
            case Expr.Call call when call.name().startsWith("sort") -> true;
            case Expr.Aggregate aggregate -> aggregate.operator().ranks();
            default -> expr.children().stream().anyMatch(QueryEngine::isOrdered);
        };
    }
}
