package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryResult.Type;
import network.mycelium.telemetry.series.Series;

/// Collects the series of an answer, and joins those that have the same labels.
final class Results {
    private final Query query;
    private final Map<Labels, Series> found = new LinkedHashMap<>();

    /// Shared by the series that have a value at every step.
    private long[] allTimes;

    Results(Query query) {
        this.query = query;
    }

    void add(Row row, Grid grid) {
        if (allTimes == null) {
            allTimes = new long[grid.size()];
            Arrays.setAll(allTimes, grid::time);
        }
        double[] values = row.values();
        int size = 0;
        for (double value : values) {
            size += Row.isPresent(value) ? 1 : 0;
        }
        long[] times = allTimes;
        if (size < grid.size()) {
            times = new long[size];
            values = new double[size];
            int at = 0;
            for (int i = 0; at < size; i++) {
                if (Row.isPresent(row.values()[i])) {
                    times[at] = allTimes[i];
                    values[at++] = row.values()[i];
                }
            }
        }
        add(new Series(row.resultLabels(), times, values, size));
    }

    void add(Series series) {
        if (series.size() > 0) {
            query.hold(series.size());
            found.merge(series.labels(), series, this::join);
            query.checkSeries(found.size());
        }
    }

    private Series join(Series first, Series second) {
        int size = first.size() + second.size();
        query.worked(size);
        long[] times = new long[size];
        double[] values = new double[size];
        int i = 0;
        int j = 0;
        for (int at = 0; at < size; at++) {
            boolean fromFirst = j == second.size() || (i < first.size() && first.time(i) < second.time(j));
            times[at] = fromFirst ? first.time(i) : second.time(j);
            values[at] = fromFirst ? first.value(i++) : second.value(j++);
            if (at > 0 && times[at] == times[at - 1]) {
                throw Row.duplicate(first.labels());
            }
        }
        return new Series(first.labels(), times, values, size);
    }

    QueryResult finish(Type type, boolean byLabels) {
        List<Series> series = new ArrayList<>(found.values());
        if (byLabels) {
            series.sort(Comparator.comparing(Series::labels));
        }
        return new QueryResult(type, series, "", query.warnings(), List.of());
    }
}
