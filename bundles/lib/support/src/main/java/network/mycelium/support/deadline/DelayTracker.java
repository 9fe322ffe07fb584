package network.mycelium.support.deadline;

import java.time.Duration;

/// Follows a measured delay, such as a round trip, a sync or a pause, so that failure detection can allow for it. It
/// keeps TCP's smoothed mean and deviation (RFC 6298), and a peak that fades: rare long delays are what cause false
/// suspicions, and a mean forgets them within seconds. All times are milliseconds of the caller's monotonic clock. Not
/// thread-safe.
public final class DelayTracker {
    private final double halfLife;
    private boolean measured;
    private double mean;
    private double deviation;
    private double peak;
    private long peakAt;

    /// @param halfLife the time in which a peak fades to half its size
    public DelayTracker(Duration halfLife) {
        this.halfLife = (double) halfLife.toMillis();
    }

    public void record(long delay, long now) {
        deviation = measured ? deviation + (Math.abs(delay - mean) - deviation) / 4 : delay / 2.0;
        mean = measured ? mean + (delay - mean) / 8 : delay;
        measured = true;
        if (delay >= faded(now)) {
            peak = delay;
            peakAt = now;
        }
    }

    /// The usual delay; 0 before the first measurement.
    public long mean() {
        return Math.round(mean);
    }

    /// The longest delay to expect: the fading peak, or the mean with four deviations if that is more.
    public long bound(long now) {
        return Math.round(Math.max(faded(now), mean + 4 * deviation));
    }

    private double faded(long now) {
        return peak * StrictMath.pow(0.5, Math.max(0, now - peakAt) / halfLife);
    }
}
