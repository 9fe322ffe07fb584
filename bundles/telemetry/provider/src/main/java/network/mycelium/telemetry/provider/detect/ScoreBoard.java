package network.mycelium.telemetry.provider.detect;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import network.mycelium.telemetry.core.detect.Detector;
import network.mycelium.telemetry.core.detect.SeriesScorer;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// The detectors of a node's series. It turns samples into those scores that are worth storing. Thread-safe.
final class ScoreBoard {
    static final String SCORE = "anomaly_score";
    static final String METRIC = "metric";
    static final int MAX_WATCHED = 50;
    /// Lower scores are stored only for watched series.
    static final double FLOOR = 0.8;

    private static final long HOUR = 3_600_000;
    /// The store counts a series as active for up to this long after its last sample.
    private static final long ACTIVE = 2 * HOUR;
    private static final long FORGOTTEN = 72 * HOUR;
    private static final int LEAST_BUDGET = 100;
    private static final int FORMAT = 1;
    private static final int MAX_SAVED = 50_000;
    /// Scores and alerts would feed back, and a time is no measurement.
    private static final Pattern UNSCORED = Pattern.compile(
            SCORE + "|ALERTS.*|.*_(timestamp_seconds|created)|node_time_seconds|.*_(start|boot)_time_seconds");

    private static final class Entry {
        final SeriesScorer scorer;
        long seen;
        /// When its last score was stored; 0 if it does not count against the budget.
        long stored;
        /// Whether its score series needs a stale marker.
        boolean open;

        Entry(SeriesScorer scorer) {
            this.scorer = scorer;
        }
    }

    /// @param watched those of the matching series that have a forest
    /// @param ready those of the watched series that are past the warm-up
    record Matches(int series, int watched, int ready) {}

    private final int maxSeries;
    private final Map<Labels, Entry> entries = new HashMap<>();
    /// Detectors of the last run, until their series have a sample.
    private final Map<Long, Detector> restored = new HashMap<>();

    private Predicate<Labels> selected = _ -> false;
    private int watched;
    private int scoreSeries;
    private long swept;
    private long omitted;

    ScoreBoard(int maxSeries) {
        this.maxSeries = maxSeries;
    }

    /// @return the scores to store, and stale markers for those that have ended
    synchronized List<Sample> score(List<Sample> samples, long now) {
        if (Math.abs(now - swept) >= HOUR / 6) {
            sweep(now);
        }
        List<Sample> scores = new ArrayList<>();
        for (Sample sample : samples) {
            boolean stale = Sample.isStale(sample.value());
            Entry entry = entries.get(sample.labels());
            entry = entry != null || stale ? entry : create(sample.labels());
            if (entry != null) {
                entry.seen = now;
                double score = stale ? 0 : entry.scorer.score(sample.time(), sample.value());
                boolean store = !stale && (score > FLOOR || entry.scorer.isWatched()) && admit(entry, score, now);
                if (store || entry.open) {
                    scores.add(new Sample(scoreOf(sample.labels()), sample.time(), store ? score : Sample.STALE));
                }
                entry.open = store;
            }
        }
        return scores;
    }

    /// Scores get at most half as many series as they describe. Those below the threshold get a tenth.
    private boolean admit(Entry entry, double score, long now) {
        if (entry.stored == 0) {
            boolean anomaly = score > Detector.THRESHOLD;
            int budget = Math.max(LEAST_BUDGET, entries.size() / 2) / (anomaly ? 1 : 5);
            if (scoreSeries >= budget && !entry.scorer.isWatched()) {
                omitted += anomaly ? 1 : 0;
                return false;
            }
            scoreSeries++;
        }
        entry.stored = now;
        return true;
    }

    /// Null if the series gets no detector.
    private Entry create(Labels labels) {
        if (entries.size() >= maxSeries || UNSCORED.matcher(labels.metric()).matches()) {
            return null;
        }
        Detector known = restored.isEmpty() ? null : restored.remove(key(labels));
        var entry = new Entry(new SeriesScorer(labels.metric(), known == null ? new Detector() : known));
        entries.put(labels, entry);
        assignForest(labels, entry);
        return entry;
    }

    private void sweep(long now) {
        long idle = entries.size() >= maxSeries ? HOUR : FORGOTTEN;
        entries.values().removeIf(entry -> now - entry.seen > idle);
        scoreSeries = 0;
        for (Entry entry : entries.values()) {
            entry.stored = Math.abs(now - entry.stored) > ACTIVE ? 0 : entry.stored;
            scoreSeries += entry.stored == 0 ? 0 : 1;
        }
        swept = now;
        watch(selected);
    }

    /// Gives forests to the selected series. A series that has one keeps it.
    synchronized void watch(Predicate<Labels> selection) {
        selected = selection;
        watched = 0;
        entries.forEach((labels, entry) -> {
            entry.scorer.watch(entry.scorer.isWatched() && selection.test(labels));
            watched += entry.scorer.isWatched() ? 1 : 0;
        });
        entries.forEach(this::assignForest);
    }

    private void assignForest(Labels labels, Entry entry) {
        if (watched < MAX_WATCHED && !entry.scorer.isWatched() && selected.test(labels)) {
            entry.scorer.watch(true);
            watched++;
        }
    }

    synchronized Matches matches(Predicate<Labels> selection) {
        List<SeriesScorer> all = entries.entrySet().stream()
                .filter(entry -> selection.test(entry.getKey()))
                .map(entry -> entry.getValue().scorer)
                .toList();
        List<SeriesScorer> forests =
                all.stream().filter(SeriesScorer::isWatched).toList();
        return new Matches(all.size(), forests.size(), (int)
                forests.stream().filter(SeriesScorer::isReady).count());
    }

    synchronized int size() {
        return entries.size();
    }

    /// The anomalous scores that were not stored, because too many series had one.
    synchronized long omitted() {
        return omitted;
    }

    /// The labels of a series' score.
    static Labels scoreOf(Labels series) {
        Labels labels = series.get(METRIC).isEmpty() ? series : series.with("exported_" + METRIC, series.get(METRIC));
        return labels.with(METRIC, series.metric()).with(Labels.NAME, SCORE);
    }

    /// The reverse of [#scoreOf].
    static Labels seriesOf(Labels score) {
        return score.with(Labels.NAME, score.get(METRIC))
                .with(METRIC, score.get("exported_" + METRIC))
                .without("exported_" + METRIC);
    }

    /// What the detectors have learned, without the forests: a format number, then a key and a state for each series.
    synchronized byte[] save() {
        Map<Long, Detector> all = new HashMap<>(restored);
        entries.forEach((labels, entry) -> all.put(key(labels), entry.scorer.detector()));
        int count = Math.min(MAX_SAVED, all.size());
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + count * (Long.BYTES + Detector.BYTES))
                .putInt(FORMAT);
        all.entrySet().stream().limit(count).forEach(each -> each.getValue().write(out.putLong(each.getKey())));
        return out.array();
    }

    /// Takes the result of [#save]. Another format is ignored, because detectors can learn again.
    synchronized void restore(byte[] saved) {
        ByteBuffer in = ByteBuffer.wrap(saved);
        if (in.remaining() >= Integer.BYTES && in.getInt() == FORMAT) {
            while (in.remaining() >= Long.BYTES + Detector.BYTES) {
                restored.put(in.getLong(), Detector.read(in));
            }
        }
    }

    /// Drops the restored detectors whose series have not appeared.
    synchronized void dropRestored() {
        restored.clear();
    }

    /// FNV-1a.
    private static long key(Labels labels) {
        return labels.toString()
                .chars()
                .asLongStream()
                .reduce(0xcbf29ce484222325L, (hash, character) -> (hash ^ character) * 0x100000001b3L);
    }
}
