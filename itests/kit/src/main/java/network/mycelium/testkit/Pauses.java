package network.mycelium.testkit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// How long this host was paused while a test measured something.
///
/// @deprecated Assert on counts, or inject a clock: a test that asserts on speed is flaky.
@Deprecated
public final class Pauses implements AutoCloseable {
    private static final long TICK = Duration.ofMillis(10).toNanos();

    private final Thread watch = Thread.ofPlatform().daemon().name("pauses").unstarted(this::watch);
    // Both guarded by this.
    private long last;
    private long total;

    /// Watches from now on.
    public Pauses() {
        this(System.nanoTime());
        watch.start();
    }

    Pauses(long now) {
        last = now;
    }

    private void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TICK);
            look(System.nanoTime());
        }
    }

    /// @param now a tick after the last look, if the machine runs
    synchronized Duration look(long now) {
        total += Math.max(0, now - last - 2 * TICK);
        last = now;
        return Duration.ofNanos(total);
    }

    /// All pauses until now.
    public Duration total() {
        return look(System.nanoTime());
    }

    /// How long something took, without the pauses.
    ///
    /// @param begin by [System#nanoTime], after this was made
    public Duration since(long begin) {
        return Duration.ofNanos(System.nanoTime() - begin).minus(total());
    }

    @Override
    public void close() {
        watch.interrupt();
    }
}
