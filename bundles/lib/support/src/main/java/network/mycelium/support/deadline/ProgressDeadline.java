package network.mycelium.support.deadline;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/// The deadline of a start, a download or a request: it expires only when the work has made no progress for a whole
/// timeout. Time by which a wait overran does not count, because the work was paused with the waiter. Thread-safe.
///
/// Leases and failure detection must not use it: their deadlines end whatever the work does.
public final class ProgressDeadline {
    /// One wait for a condition, such as `latch::await`.
    public interface Wait {
        /// @return whether the condition holds
        boolean await(long timeout, TimeUnit unit) throws InterruptedException;
    }

    private static final long MIN_STEP = Duration.ofMillis(10).toNanos();
    /// A pause counts for at most two steps, so a timeout outlasts several pauses of any length.
    private static final int STEPS = 10;

    private final long timeout;
    private final LongSupplier progress;
    private final LongSupplier nanos;
    // Both guarded by this.
    private long seen;
    private long end;

    /// @param progress a count that changes while the work continues, such as bytes, log entries or CPU time
    /// @param nanos a clock, as [System#nanoTime]
    public ProgressDeadline(Duration timeout, LongSupplier progress, LongSupplier nanos) {
        this.timeout = timeout.toNanos();
        this.progress = progress;
        this.nanos = nanos;
        this.seen = progress.getAsLong();
        this.end = nanos.getAsLong() + this.timeout;
    }

    /// Starts a deadline that each change of a count renews.
    public static ProgressDeadline watching(Duration timeout, LongSupplier progress) {
        return new ProgressDeadline(timeout, progress, System::nanoTime);
    }

    /// Starts a deadline that only [#progressed] renews.
    public static ProgressDeadline after(Duration timeout) {
        return watching(timeout, () -> 0);
    }

    /// Starts a deadline for work in this process, on a [LoadAdjustedClock]. Only [#progressed] renews it.
    public static ProgressDeadline loadAdjusted(Duration timeout) {
        return new ProgressDeadline(timeout, () -> 0, new LoadAdjustedClock());
    }

    /// Starts the timeout again.
    public synchronized void progressed() {
        end = nanos.getAsLong() + timeout;
    }

    /// The time left if no further progress is made; zero once the deadline has expired.
    public Duration remaining() {
        long count = progress.getAsLong();
        synchronized (this) {
            if (count != seen) {
                seen = count;
                progressed();
            }
            return Duration.ofNanos(Math.max(0, end - nanos.getAsLong()));
        }
    }

    public boolean expired() {
        return remaining().isZero();
    }

    /// Waits in steps until a condition holds or the deadline expires.
    ///
    /// @return whether the condition holds
    public boolean await(Wait wait) throws InterruptedException {
        while (true) {
            long step = Math.min(remaining().toNanos(), Math.max(MIN_STEP, timeout / STEPS));
            long begin = nanos.getAsLong();
            if (wait.await(step, TimeUnit.NANOSECONDS)) {
                return true;
            }
            if (step == 0) {
                return false;
            }
            discountPause(begin, step);
        }
    }

    /// Waits for a result. The work is not cancelled if the deadline expires.
    public <T> T get(Future<T> work) throws InterruptedException, ExecutionException, TimeoutException {
        if (!await((step, unit) -> ended(work, step, unit))) {
            throw new TimeoutException(
                    "no progress for %d ms".formatted(Duration.ofNanos(timeout).toMillis()));
        }
        return work.get();
    }

    private static boolean ended(Future<?> work, long step, TimeUnit unit) throws InterruptedException {
        try {
            work.get(step, unit);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return work.isDone();
        }
    }

    /// Sleeps between two polls of a condition.
    ///
    /// @return false, at once, if the deadline has expired
    public boolean sleep(Duration interval) throws InterruptedException {
        long step = Math.min(remaining().toNanos(), interval.toNanos());
        if (step == 0) {
            return !expired();
        }
        long begin = nanos.getAsLong();
        Thread.sleep(Duration.ofNanos(step));
        discountPause(begin, step);
        return true;
    }

    private synchronized void discountPause(long begin, long step) {
        long now = nanos.getAsLong();
        long pause = Math.max(0, now - begin - 2 * step);
        // Progress during the pause has renewed the deadline already.
        end += Math.clamp(now + timeout - end, 0, pause);
    }
}
