package network.mycelium.ipfs.replication;

import java.time.Duration;

/// Wakes the threads that wait for a change. Thread-safe.
final class Signal {
    private long raised;

    synchronized void raise() {
        raised++;
        notifyAll();
    }

    /// How often it was raised. Ask before looking at what may change, and wait with it afterwards: nothing is missed.
    synchronized long count() {
        return raised;
    }

    /// Waits until it was raised more often, or the time is over.
    synchronized void await(long count, Duration limit) throws InterruptedException {
        long until = System.nanoTime() + limit.toNanos();
        for (long left = limit.toNanos(); raised == count && left > 0; left = until - System.nanoTime()) {
            wait(left / 1_000_000, (int) (left % 1_000_000));
        }
    }
}
