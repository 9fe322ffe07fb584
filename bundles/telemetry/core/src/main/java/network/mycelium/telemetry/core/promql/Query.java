package network.mycelium.telemetry.core.promql;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.core.series.SeriesSource;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.Series;

/// The state of one running query: its data, its warnings, and what it has used of its limits.
final class Query {
    private static final int WORK_BETWEEN_CHECKS = 50_000;
    private static final int MAX_WARNINGS = 10;

    private final SeriesSource source;
    private final QueryLimits limits;
    private final BooleanSupplier expired;
    private final long start;
    private final long end;
    private final Set<String> warnings = new LinkedHashSet<>();
    private long held;
    private long work;

    Query(SeriesSource source, QueryLimits limits, BooleanSupplier expired, long start, long end) {
        this.source = source;
        this.limits = limits;
        this.expired = expired;
        this.start = start;
        this.end = end;
    }

    /// The time that a selector or subquery looks at when it is evaluated at `time`.
    long shifted(Expr.Shift shift, long time) {
        long anchor = switch (shift.anchor()) {
            case NONE -> time;
            case TIME -> shift.time();
            case START -> start;
            case END -> end;
        };
        return anchor - shift.offset();
    }

    /// Decodes the series of a selector one at a time, for all steps and `range` milliseconds before each.
    void read(Expr.Selector selector, Grid grid, long range, BiConsumer<Labels, Series> reader) {
        checkTime();
        long from = shifted(selector.shift(), grid.start()) - range + 1;
        List<SeriesSource.Selected> found =
                source.select(selector.matchers(), from, shifted(selector.shift(), grid.end()));
        checkSeries(found.size());
        for (SeriesSource.Selected selected : found) {
            Series series = selected.read();
            hold(series.size());
            worked(series.size());
            reader.accept(selected.labels(), series);
            release(series.size());
        }
    }

    void checkSeries(int count) {
        if (count > limits.maxSeries()) {
            throw new QueryException(
                    Kind.LIMIT,
                    "The query exceeds the limit of %s series. Add matchers to its selectors."
                            .formatted(limits.maxSeries()));
        }
    }

    /// Counts samples that stay in memory until [#release].
    void hold(long samples) {
        held += samples;
        if (held > limits.maxSamples()) {
            throw new QueryException(
                    Kind.LIMIT,
                    ("The query exceeds the limit of %s samples in memory."
                                    + " Select fewer series, aggregate them, or use a longer step.")
                            .formatted(limits.maxSamples()));
        }
    }

    void release(long samples) {
        held -= samples;
    }

    /// Counts samples that were processed, and ends the query if its time is up.
    void worked(long samples) {
        work += samples + 1;
        if (work > WORK_BETWEEN_CHECKS) {
            work = 0;
            checkTime();
        }
    }

    private void checkTime() {
        if (expired.getAsBoolean()) {
            throw new QueryException(
                    Kind.TIMEOUT,
                    "The query exceeds the time limit of %s s. Select fewer series or a shorter period."
                            .formatted(PromQl.plain(limits.timeoutMillis() / 1000.0)));
        }
    }

    void warn(String sentence) {
        if (warnings.size() < MAX_WARNINGS) {
            warnings.add(sentence);
        }
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
