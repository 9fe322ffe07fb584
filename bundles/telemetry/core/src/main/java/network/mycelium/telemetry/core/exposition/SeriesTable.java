package network.mycelium.telemetry.core.exposition;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// Turns the successive readings of one source into samples. It parses the text of a series once, adds the source's
/// labels, and ends a series that has vanished with a stale marker. Not thread-safe.
public final class SeriesTable {
    private static final class Entry {
        final Labels labels;
        long round;
        /// Whether its last sample needs a stale marker. One with its own timestamp does not, as in Prometheus.
        boolean open;

        Entry(Labels labels) {
            this.labels = labels;
        }
    }

    /// A reading has more samples than its limit.
    public static final class LimitException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        LimitException(int limit) {
            super("the exporter exceeds the limit of " + limit + " samples");
        }
    }

    private final int limit;
    private final Map<String, Entry> byText = new HashMap<>();
    /// Two texts may name one series, as when an exporter writes its labels in any order.
    private final Map<Labels, Entry> byLabels = new HashMap<>();

    private List<Sample> samples = new ArrayList<>();
    private Labels source = Labels.EMPTY;
    private long round;
    private long time;
    private int count;

    /// @param limit samples of one reading at most
    public SeriesTable(int limit) {
        this.limit = limit;
    }

    /// Begins a reading.
    ///
    /// @param source labels for each series. A label of the series that contradicts one gets the
    /// prefix `exported_`.
    public void begin(long time, Labels source) {
        if (!source.equals(this.source) || byText.size() > 2 * byLabels.size()) {
            byText.clear();
        }
        this.source = source;
        this.time = time;
        discard();
    }

    /// Drops what was put since [#begin], so that [#end] ends every series.
    public void discard() {
        samples = new ArrayList<>(byLabels.size());
        count = 0;
        round++;
    }

    /// Adds a sample at the time of the reading. Of two samples of one series, the first counts.
    ///
    /// @param series as [SeriesText] parses it
    /// @throws IllegalArgumentException if it is invalid, or beyond the limit
    public void put(String series, double value) {
        Entry entry = entry(series);
        if (entry.round != round) {
            entry.round = round;
            samples.add(new Sample(entry.labels, time, value));
        }
    }

    /// As [#put(String, double)], for a sample with its own timestamp.
    public void put(String series, long timestamp, double value) {
        Entry entry = entry(series);
        entry.round = round;
        samples.add(new Sample(entry.labels, timestamp, value));
    }

    /// The number of samples that were put since [#begin].
    public int size() {
        return count;
    }

    /// Ends the reading, and returns its samples and stale markers.
    public List<Sample> end() {
        for (Sample sample : samples) {
            byLabels.get(sample.labels()).open = sample.time() == time;
        }
        int before = byLabels.size();
        for (Iterator<Entry> entries = byLabels.values().iterator(); entries.hasNext(); ) {
            Entry entry = entries.next();
            if (entry.round != round) {
                entries.remove();
                if (entry.open) {
                    samples.add(new Sample(entry.labels, time, Sample.STALE));
                }
            }
        }
        if (byLabels.size() < before) {
            byText.values().removeIf(entry -> entry.round != round);
        }
        List<Sample> result = samples;
        samples = new ArrayList<>();
        return result;
    }

    private Entry entry(String series) {
        if (++count > limit) {
            throw new LimitException(limit);
        }
        Entry entry = byText.get(series);
        if (entry == null) {
            entry = byLabels.computeIfAbsent(withSource(SeriesText.parse(series)), Entry::new);
            byText.put(series, entry);
        }
        return entry;
    }

    private Labels withSource(Labels own) {
        Labels labels = own;
        for (int i = 0; i < source.size(); i++) {
            String name = source.name(i);
            String value = own.get(name);
            if (!value.isEmpty() && !value.equals(source.value(i))) {
                String exported = "exported_" + name;
                while (!labels.get(exported).isEmpty()) {
                    exported = "exported_" + exported;
                }
                labels = labels.with(exported, value);
            }
            labels = labels.with(name, source.value(i));
        }
        return labels;
    }
}
