package network.mycelium.support.deadline;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// A clock in nanoseconds that leaves out the time in which this process waits for a CPU. A timeout on it gives local
/// work as much CPU time under a quota, or on a busy host, as on an idle one. The CPU time that the process gets always
/// counts, so the clock never stops. It runs like [System#nanoTime] where the system reports no such waits.
///
/// Create one for each wait: it measures nothing in its first half second. Leases must not use it. Thread-safe.
public final class LoadAdjustedClock implements LongSupplier {
    /// What the threads of the process did between two samples, in nanoseconds, summed over all of them.
    record Usage(long running, long waiting) {}

    /// A sample reads one file for each thread.
    private static final long SAMPLE_PERIOD = Duration.ofMillis(500).toNanos();

    private final LongSupplier nanos;
    private final Supplier<Optional<Usage>> usage;
    // All guarded by this.
    private long sampledAt;
    private long atSample;
    private long latest;
    private double rate = 1;

    public LoadAdjustedClock() {
        this(System::nanoTime, new SchedulerStatistics()::sinceLastCall);
    }

    /// @param usage since its last call; empty if that is unknown
    LoadAdjustedClock(LongSupplier nanos, Supplier<Optional<Usage>> usage) {
        this.nanos = nanos;
        this.usage = usage;
        this.sampledAt = nanos.getAsLong();
    }

    /// The adjusted time since the clock was created.
    @Override
    public synchronized long getAsLong() {
        long now = nanos.getAsLong();
        long elapsed = now - sampledAt;
        if (elapsed >= SAMPLE_PERIOD) {
            long counted = usage.get()
                    .map(used -> Math.clamp(Math.max(elapsed - used.waiting(), used.running()), 0, elapsed))
                    .orElse(elapsed);
            rate = (double) counted / elapsed;
            atSample += counted;
            sampledAt = now;
        }
        latest = Math.max(latest, atSample + (long) (rate * (now - sampledAt)));
        return latest;
    }
}
