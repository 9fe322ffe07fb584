package network.mycelium.containers.images;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Threads for layers. What waits for others is done by virtual ones, whose waiting an interrupt ends, so that nothing
/// is
/// left when the node unloads this. What computes for seconds is done by threads of the system: virtual ones would keep
/// all others of the process waiting. Threading: any.
final class Workers implements AutoCloseable {
    /// Layers that are fetched at once, and as many that are unpacked.
    private static final int AT_ONCE = 4;

    private static final Duration IDLE = Duration.ofSeconds(10);
    /// A component has five seconds to stop.
    private static final Duration END = Duration.ofSeconds(3);

    private static final System.Logger LOG = System.getLogger(Workers.class.getName());

    private final ExecutorService waiting = Executors.newFixedThreadPool(
            AT_ONCE, Thread.ofVirtual().name("image-fetch-", 0).factory());
    private final ExecutorService computing = computing();

    private static ExecutorService computing() {
        var computing = new ThreadPoolExecutor(
                AT_ONCE,
                AT_ONCE,
                IDLE.toSeconds(),
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("image-unpack-", 0).daemon().factory());
        computing.allowCoreThreadTimeOut(true);
        return computing;
    }

    /// Begins what mostly waits.
    <T> Future<T> begin(Callable<T> work) {
        return waiting.submit(work);
    }

    /// Does what computes, while the calling thread waits.
    <T> T compute(Callable<T> work) throws IOException {
        Future<T> result = computing.submit(work);
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException("A layer cannot be unpacked: " + e.getCause(), e);
        } catch (InterruptedException e) {
            result.cancel(true);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while a layer was unpacked");
        }
    }

    /// Ends all of it; what was begun is gone on with next time.
    @Override
    public void close() {
        for (ExecutorService each : List.of(waiting, computing)) {
            // Those that have not begun never will, so nobody may wait for them.
            each.shutdownNow().stream()
                    .filter(Future.class::isInstance)
                    .forEach(begun -> ((Future<?>) begun).cancel(true));
        }
        try {
            if (!computing.awaitTermination(END.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(System.Logger.Level.WARNING, "A layer is still being unpacked after it was cancelled");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
