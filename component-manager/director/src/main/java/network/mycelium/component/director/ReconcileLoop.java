package network.mycelium.component.director;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Looks again and again, once a second and whenever something changed. What fails is tried again. Safe from any
/// thread.
final class ReconcileLoop implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ReconcileLoop.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(1);
    /// A directive changes what every member tells of itself, within a moment; one look is enough for many of
    /// those.
    private static final Duration GATHER = Duration.ofMillis(250);

    private final Runnable look;
    private final Runnable exhausted;
    private final Thread thread;
    private volatile boolean directed;
    private volatile boolean closed;

    /// @param exhausted told first when a look found no memory
    ReconcileLoop(Runnable look, Runnable exhausted) {
        this.look = look;
        this.exhausted = exhausted;
        this.thread = Thread.ofVirtual().name("director").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /// Something happened that counts at once.
    void now() {
        directed = true;
        LockSupport.unpark(thread);
    }

    /// Something happened that counts in a moment.
    void soon() {
        LockSupport.unpark(thread);
    }

    boolean isClosed() {
        return closed;
    }

    private void run() {
        while (!closed) {
            long begun = System.nanoTime();
            directed = false;
            try {
                look.run();
            } catch (OutOfMemoryError e) {
                // First, for also to tell takes memory. The version that takes it all must be taken back.
                exhausted.run();
                LOG.log(Level.WARNING, "this node has no memory left", e);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "this node could not do what it is directed to; it tries again", e);
            }
            await(begun);
        }
    }

    /// Until something changed or the period is over: what is directed counts at once, what members tell a
    /// moment later.
    private void await(long begun) {
        if (!closed && !directed) {
            LockSupport.parkNanos(PERIOD.toNanos());
        }
        for (long wait; !closed && !directed && (wait = begun + GATHER.toNanos() - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(wait);
        }
    }

    /// Waits for the last look.
    @Override
    public void close() throws InterruptedException {
        closed = true;
        LockSupport.unpark(thread);
        thread.join();
    }
}
