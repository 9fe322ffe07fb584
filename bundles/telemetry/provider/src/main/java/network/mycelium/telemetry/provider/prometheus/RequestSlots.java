package network.mycelium.telemetry.provider.prometheus;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Lets a few requests run at once, since each may need many megabytes. The others wait in order.
final class RequestSlots {
    private final Semaphore free;
    private final int count;
    private final Duration timeout;

    RequestSlots(int count, Duration timeout) {
        this.free = new Semaphore(count, true);
        this.count = count;
        this.timeout = timeout;
    }

    /// Ends when all its holders have closed it.
    final class Slot implements AutoCloseable {
        private final AtomicInteger holders = new AtomicInteger(1);

        /// Adds a holder.
        void share() {
            holders.incrementAndGet();
        }

        @Override
        public void close() {
            if (holders.decrementAndGet() == 0) {
                free.release();
            }
        }
    }

    Slot take() throws InterruptedException {
        if (!free.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new RequestRefusal(
                    503, "The node is at its limit of %s such requests at once. Try again.".formatted(count));
        }
        return new Slot();
    }
}
