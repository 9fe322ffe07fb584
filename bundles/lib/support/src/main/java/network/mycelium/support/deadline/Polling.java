package network.mycelium.support.deadline;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Polls less often the longer a wait lasts. That delays its end by at most a sixteenth, and leaves the CPU of a slow
/// host to the work that it waits for. Thread-safe.
public final class Polling {
    private static final int SHARE = 16;

    private final long begun = System.nanoTime();
    private final long shortest;
    private final long longest;

    /// Starts a wait.
    public Polling(Duration shortest, Duration longest) {
        this.shortest = shortest.toNanos();
        this.longest = longest.toNanos();
    }

    /// The time until the next poll.
    public Duration interval() {
        return Duration.ofNanos(Math.clamp((System.nanoTime() - begun) / SHARE, shortest, longest));
    }

    public ProgressDeadline.Wait until(BooleanSupplier condition) {
        return (timeout, unit) -> {
            long end = System.nanoTime() + unit.toNanos(timeout);
            while (!condition.getAsBoolean()) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.sleep(Math.min(left, interval().toNanos()));
            }
            return true;
        };
    }
}
