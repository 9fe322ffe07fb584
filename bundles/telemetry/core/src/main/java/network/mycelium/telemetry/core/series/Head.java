package network.mycelium.telemetry.core.series;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// The samples that are in no block yet, and among them those that are in no journal yet. Not thread-safe.
public final class Head {
    /// Reached only while the disk fails, because a block is due much earlier.
    private static final long MAX_BYTES = 32 << 20;

    private final int maxSeries;
    private final Map<Labels, Active> active = new HashMap<>();
    private final Map<String, Integer> seriesByMetric = new HashMap<>();
    private final List<Chunk> sealed = new ArrayList<>();
    private final List<Chunk> unjournaled = new ArrayList<>();
    private final List<Active> changed = new ArrayList<>();
    private long bytes;

    private static final class Active {
        final Labels labels;
        /// Each is null while it has no samples.
        ChunkEncoder open;

        ChunkEncoder recent;
        long openSince;
        /// Whether it had a sample since the last cut.
        boolean used;

        long lastTime = Long.MIN_VALUE;
        long lastBits;

        Active(Labels labels) {
            this.labels = labels;
        }
    }

    /// The chunks of the next block, and how many chunks for the journal it makes unnecessary.
    public record Cut(List<Chunk> chunks, int unjournaled) {}

    public Head(int maxSeries) {
        this.maxSeries = maxSeries;
    }

    /// The number of series that had a sample since the last block but one.
    public int series() {
        return active.size();
    }

    public long bytes() {
        return bytes;
    }

    /// Whether a sample repeats the last one of its series.
    public boolean isRepetition(Sample sample) {
        Active series = active.get(sample.labels());
        return series != null
                && series.lastTime == sample.time()
                && series.lastBits == Double.doubleToRawLongBits(sample.value());
    }

    public Optional<Refusal> add(Labels labels, long time, double value, long now) {
        if (bytes > MAX_BYTES) {
            return Optional.of(Refusal.MEMORY_LIMIT);
        }
        Active series = active.get(labels);
        if (series == null) {
            if (!hasRoom(labels.metric())) {
                return Optional.of(Refusal.SERIES_LIMIT);
            }
            series = create(labels);
        }
        if (time <= series.lastTime) {
            // A last sample in the future means that the clock was set back. The series then continues.
            if (series.lastTime <= now + SampleCheck.MAX_AHEAD || time == series.lastTime) {
                return Optional.of(Refusal.LATE);
            }
            seal(series);
            sealRecent(series);
        }
        store(series, time, value);
        if (series.recent == null) {
            series.recent = new ChunkEncoder();
            changed.add(series);
        }
        series.recent.add(time, value);
        if (series.recent.count() == Chunk.MAX_SAMPLES) {
            sealRecent(series);
        }
        return Optional.empty();
    }

    /// The last tenth is kept from metrics that have many series, so a runaway label does not block all others.
    private boolean hasRoom(String metric) {
        int reserve = maxSeries / 10;
        return active.size() < maxSeries - reserve
                || (active.size() < maxSeries && seriesByMetric.getOrDefault(metric, 0) < Math.max(1, reserve / 10));
    }

    private Active create(Labels labels) {
        var series = new Active(labels);
        active.put(labels, series);
        seriesByMetric.merge(labels.metric(), 1, Integer::sum);
        return series;
    }

    /// Adds a chunk of the journal. No limit applies, because its samples were accepted before.
    public void restore(Chunk chunk) {
        Active known = active.get(chunk.labels());
        Active series = known == null ? create(chunk.labels()) : known;
        if (chunk.firstTime() <= series.lastTime) {
            seal(series);
        }
        chunk.decode((time, value) -> store(series, time, value));
    }

    private void store(Active series, long time, double value) {
        if (series.open == null) {
            series.open = new ChunkEncoder();
            series.openSince = time;
        }
        bytes -= series.open.bytes();
        series.open.add(time, value);
        bytes += series.open.bytes();
        series.used = true;
        series.lastTime = time;
        series.lastBits = Double.doubleToRawLongBits(value);
        if (series.open.count() == Chunk.MAX_SAMPLES) {
            seal(series);
        }
    }

    private void seal(Active series) {
        if (series.open != null) {
            sealed.add(series.open.chunk(series.labels));
            bytes += sealed.getLast().bytes() - series.open.bytes();
            series.open = null;
        }
    }

    private void sealRecent(Active series) {
        if (series.recent != null) {
            unjournaled.add(series.recent.chunk(series.labels));
            series.recent = null;
        }
    }

    /// The chunks that are in no journal, each series in the order of arrival.
    public List<Chunk> unjournaled() {
        List<Chunk> chunks = new ArrayList<>(unjournaled);
        changed.stream()
                .distinct()
                .filter(series -> series.recent != null)
                .forEach(series -> chunks.add(series.recent.chunk(series.labels)));
        return chunks;
    }

    /// As [#unjournaled], for a caller that writes the chunks and then calls [#journaled].
    public List<Chunk> sealForJournal() {
        changed.forEach(this::sealRecent);
        changed.clear();
        return List.copyOf(unjournaled);
    }

    public void journaled(int chunks) {
        unjournaled.subList(0, chunks).clear();
    }

    /// Ends all chunks, and forgets the series without recent samples. The chunks stay until [#stored].
    public Cut cut() {
        for (Active series : List.copyOf(active.values())) {
            seal(series);
            if (!series.used || Sample.isStale(Double.longBitsToDouble(series.lastBits))) {
                active.remove(series.labels);
                seriesByMetric.computeIfPresent(series.labels.metric(), (_, count) -> count == 1 ? null : count - 1);
            }
            series.used = false;
        }
        return new Cut(List.copyOf(sealed), sealForJournal().size());
    }

    public void stored(Cut cut) {
        bytes -= cut.chunks.stream().mapToLong(Chunk::bytes).sum();
        sealed.subList(0, cut.chunks.size()).clear();
        journaled(cut.unjournaled);
    }

    /// The chunks of matching series that overlap a period.
    public List<Chunk> select(Predicate<Labels> filter, long from, long to) {
        List<Chunk> found = new ArrayList<>();
        for (Chunk chunk : sealed) {
            if (chunk.overlaps(from, to) && filter.test(chunk.labels())) {
                found.add(chunk);
            }
        }
        for (Active series : active.values()) {
            if (series.open != null
                    && series.openSince <= to
                    && series.lastTime >= from
                    && filter.test(series.labels)) {
                found.add(series.open.chunk(series.labels));
            }
        }
        return found;
    }
}
