package network.mycelium.mycorrhiza.provider.market.host;

import java.util.LinkedHashMap;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Job;

/// The speed that this node offers: the benchmark, reduced when jobs take longer than the same jobs did before, as on
/// a throttled or overloaded host. Different jobs are not compared, because their amount of work is unknown.
/// Thread-safe.
public final class MeasuredSpeed {
    private static final int MAX_JOBS = 256;
    private static final double WEIGHT = 0.2;
    /// The duration of a shorter job mostly measures scheduling.
    private static final long MIN_MILLIS = 50;

    private record Run(Job job, Amounts amounts) {}

    private final LinkedHashMap<Run, Long> fastest = new LinkedHashMap<>(16, 0.75f, true);
    private double benchmark = 1;
    private double pace = 1;
    private boolean measured;

    public synchronized void benchmarked(double speed) {
        benchmark = speed;
        pace = 1;
        measured = true;
    }

    public synchronized boolean isMeasured() {
        return measured;
    }

    synchronized void ran(Job job, Amounts amounts, long millis) {
        if (millis < MIN_MILLIS) {
            return;
        }
        var run = new Run(job, amounts);
        boolean known = fastest.containsKey(run);
        long best = fastest.merge(run, millis, Math::min);
        if (known) {
            pace += WEIGHT * ((double) best / millis - pace);
        } else if (fastest.size() > MAX_JOBS) {
            fastest.pollFirstEntry();
        }
    }

    /// The pace counts in steps of 5 %, because each change is announced.
    public synchronized double value() {
        return benchmark * Math.max(1, Math.round(pace * 20)) / 20;
    }
}
