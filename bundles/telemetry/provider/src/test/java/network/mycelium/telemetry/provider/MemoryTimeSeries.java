package network.mycelium.telemetry.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.mycelium.telemetry.core.promql.QueryEngine;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.series.SeriesSource;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryResult.Type;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;

/// A [TimeSeries] for tests, with the real query engine over samples in memory. Both scopes read the same series.
public final class MemoryTimeSeries implements TimeSeries {
    private record Found(Labels labels, Series read) implements SeriesSource.Selected {}

    private final String node;
    private final QueryEngine engine = new QueryEngine(QueryLimits.DEFAULT);
    private final Map<Labels, List<Sample>> stored = new TreeMap<>();
    private final List<Consumer<List<Sample>>> listeners = new CopyOnWriteArrayList<>();
    private List<String> missing = List.of();
    private boolean full;
    private int unsynced;

    /// The store of a node named `elm`.
    public MemoryTimeSeries() {
        this("elm");
    }

    /// The store of a node with this name.
    public MemoryTimeSeries(String node) {
        this.node = node;
    }

    /// Makes queries with the scope `NETWORK` name these members as missing. Their series stay.
    public synchronized void missing(String... members) {
        missing = List.of(members);
    }

    /// Makes [#sync] fail as on a full disk, or work again.
    public synchronized void diskFull(boolean full) {
        this.full = full;
    }

    /// The number of samples that were stored since the last successful [#sync].
    public synchronized int unsynced() {
        return unsynced;
    }

    /// All samples, stale markers included, ordered by labels and time.
    public synchronized List<Sample> samples() {
        return stored.values().stream().flatMap(List::stream).toList();
    }

    @Override
    public AppendResult append(List<Sample> samples) {
        return record(samples.stream()
                .map(sample -> sample.labels().get(Labels.NODE).isEmpty()
                        ? new Sample(sample.labels().with(Labels.NODE, node), sample.time(), sample.value())
                        : sample)
                .toList());
    }

    @Override
    public synchronized AppendResult record(List<Sample> samples) {
        List<Sample> added = new ArrayList<>();
        List<Sample> refused = new ArrayList<>();
        for (Sample sample : samples) {
            List<Sample> series = stored.computeIfAbsent(sample.labels(), _ -> new ArrayList<>());
            if (series.isEmpty() || series.getLast().time() < sample.time()) {
                series.add(sample);
                added.add(sample);
            } else if (!series.getLast().equals(sample)) {
                refused.add(sample);
            }
        }
        unsynced += added.size();
        if (!added.isEmpty()) {
            listeners.forEach(listener -> listener.accept(List.copyOf(added)));
        }
        String reason =
                refused.isEmpty() ? "" : "A sample of " + refused.getFirst().labels() + " is late.";
        return new AppendResult(samples.size() - refused.size(), refused.size(), reason);
    }

    @Override
    public synchronized void sync() {
        if (full) {
            throw new IllegalStateException("The disk is full.");
        }
        unsynced = 0;
    }

    @Override
    public QueryResult query(String expression, long time, QueryScope scope) {
        return scoped(engine.instant(this::select, expression, time, () -> false), scope);
    }

    @Override
    public QueryResult queryRange(String expression, long start, long end, long step, QueryScope scope) {
        return scoped(engine.range(this::select, expression, start, end, step, () -> false), scope);
    }

    @Override
    public QueryResult find(List<LabelMatcher> matchers, long start, long end, QueryScope scope) {
        List<Series> found = select(matchers, start, end).stream()
                .map(selected -> new Series(selected.labels(), new long[0], new double[0], 0))
                .toList();
        return scoped(new QueryResult(Type.MATRIX, found, "", List.of(), List.of()), scope);
    }

    @Override
    public AutoCloseable listen(Consumer<List<Sample>> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private synchronized QueryResult scoped(QueryResult result, QueryScope scope) {
        List<String> absent = scope == QueryScope.NETWORK ? missing : List.of();
        return new QueryResult(result.type(), result.series(), result.text(), result.warnings(), absent);
    }

    private synchronized List<SeriesSource.Selected> select(List<LabelMatcher> matchers, long from, long to) {
        var filter = new LabelFilter(matchers);
        List<SeriesSource.Selected> found = new ArrayList<>();
        stored.forEach((labels, samples) -> {
            List<Sample> within = filter.test(labels)
                    ? samples.stream()
                            .filter(sample -> sample.time() >= from && sample.time() <= to)
                            .toList()
                    : List.of();
            if (!within.isEmpty()) {
                long[] times = within.stream().mapToLong(Sample::time).toArray();
                double[] values = within.stream().mapToDouble(Sample::value).toArray();
                found.add(new Found(labels, new Series(labels, times, values, times.length)));
            }
        });
        return found;
    }
}
