package network.mycelium.telemetry.core.detect;

import java.util.regex.Pattern;

/// Turns the samples of one series into its anomaly scores. Not thread-safe.
public final class SeriesScorer {
    /// A score stays for less than this many milliseconds, so that each evaluation of a rule can see it.
    public static final long HOLD = 300_000;

    /// The store has no types, so names decide. node_exporter's untyped counters have no suffix.
    private static final Pattern COUNTER =
            Pattern.compile(".*_(total|count|sum|bucket)|node_vmstat_(?!nr_).*|node_netstat_(?!.*CurrEstab).*");

    private final boolean counter;
    private final Detector detector;
    /// Null unless the series is watched.
    private Forest forest;

    private long lastTime = Long.MIN_VALUE;
    private double lastValue = Double.NaN;
    private long heldSince;
    private double held;

    public SeriesScorer(String metric, Detector detector) {
        counter = COUNTER.matcher(metric).matches();
        this.detector = detector;
    }

    public Detector detector() {
        return detector;
    }

    /// Adds a random cut forest, or drops it.
    public void watch(boolean watched) {
        if (watched != isWatched()) {
            forest = watched ? new Forest() : null;
        }
    }

    public boolean isWatched() {
        return forest != null;
    }

    /// Whether every detector of the series has finished its warm-up.
    public boolean isReady() {
        return detector.isReady() && (forest == null || forest.isReady());
    }

    /// The highest score of the last five minutes. A counter is scored by its rate.
    public double score(long time, double value) {
        double x = counter ? rate(time, value) : value;
        double score = Double.isFinite(x) ? detector.score(time, x, forest == null ? 0 : forest.excess(x)) : 0;
        if (score >= held || Math.abs(time - heldSince) >= HOLD) {
            held = score;
            heldSince = time;
        }
        return held;
    }

    /// NaN after a reset, and after a jump of the clock into the past.
    private double rate(long time, double value) {
        double rate =
                time > lastTime && value >= lastValue ? 1000 * (value - lastValue) / (time - lastTime) : Double.NaN;
        lastTime = time;
        lastValue = value;
        return rate;
    }
}
