package network.mycelium.telemetry.core.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.Series;

/// Gathers the chunks that a query selects from blocks, memory and other members. Not thread-safe.
public final class Selection {
    public static final int MAX_SERIES = 100_000;
    public static final long MAX_BYTES = 48 << 20;

    private final Map<Labels, Gathered> series = new HashMap<>();
    private final long from;
    private final long to;
    private final boolean labelsOnly;
    private long bytes;

    /// Both times are inclusive.
    public Selection(long from, long to, boolean labelsOnly) {
        this.from = from;
        this.to = to;
        this.labelsOnly = labelsOnly;
    }

    public long from() {
        return from;
    }

    public long to() {
        return to;
    }

    public boolean labelsOnly() {
        return labelsOnly;
    }

    /// @throws QueryException if the selection grows beyond its limits
    public void add(Chunk chunk) {
        Gathered gathered = series.get(chunk.labels());
        if (gathered == null) {
            gathered = new Gathered(chunk.labels());
            series.put(chunk.labels(), gathered);
            bytes += 32L * chunk.labels().size();
        } else if (labelsOnly) {
            return;
        }
        // All chunks of a series share one copy of its labels.
        gathered.chunks.add((labelsOnly ? chunk.withoutSamples() : chunk).withLabels(gathered.labels));
        bytes += gathered.chunks.getLast().bytes();
        if (series.size() > MAX_SERIES || bytes > MAX_BYTES) {
            throw new QueryException(
                    QueryException.Kind.LIMIT,
                    "A selector exceeds the limit of 100,000 series or 48 MiB of compressed samples."
                            + " Add a label matcher, or shorten the period.");
        }
    }

    /// The chunks without the samples outside the period, for sending.
    public List<Chunk> trimmed() {
        return series.values().stream()
                .flatMap(gathered -> gathered.chunks.stream())
                .map(chunk -> labelsOnly ? chunk : chunk.trimmed(from, to))
                .filter(chunk -> labelsOnly || chunk.count() > 0)
                .toList();
    }

    /// The series, ordered by labels.
    public List<SeriesSource.Selected> series() {
        List<SeriesSource.Selected> all = new ArrayList<>(series.values());
        all.sort(Comparator.comparing(SeriesSource.Selected::labels));
        return all;
    }

    private final class Gathered implements SeriesSource.Selected {
        final Labels labels;
        final List<Chunk> chunks = new ArrayList<>(2);

        Gathered(Labels labels) {
            this.labels = labels;
        }

        @Override
        public Labels labels() {
            return labels;
        }

        @Override
        public Series read() {
            chunks.sort(Comparator.comparingLong(Chunk::firstTime));
            var samples = new Samples(chunks.stream().mapToInt(Chunk::count).sum());
            chunks.forEach(chunk -> chunk.decode(samples));
            return samples.series(labels);
        }
    }

    private final class Samples implements Chunk.Sink {
        private final long[] times;
        private final double[] values;
        private int size;
        private boolean ordered = true;

        Samples(int capacity) {
            times = new long[capacity];
            values = new double[capacity];
        }

        @Override
        public void accept(long time, double value) {
            if (from <= time && time <= to) {
                ordered &= size == 0 || times[size - 1] < time;
                times[size] = time;
                values[size++] = value;
            }
        }

        /// Chunks overlap after a clock was set back, and where two members hold the same series.
        Series series(Labels labels) {
            if (ordered) {
                return new Series(labels, times, values, size);
            }
            long[] distinct = Arrays.stream(times, 0, size).sorted().distinct().toArray();
            double[] merged = new double[distinct.length];
            for (int i = size - 1; i >= 0; i--) {
                merged[Arrays.binarySearch(distinct, times[i])] = values[i];
            }
            return new Series(labels, distinct, merged, distinct.length);
        }
    }
}
