package network.mycelium.component.provider.framework;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.framework.BundleException;

/// Starts one bundle after another on the same thread, as a framework does at boot. Bundles rely on that: the activator
/// of Log4j's API takes a lock, and releases it while Log4j's core starts. Thread-safe.
final class StartThread {
    /// Guarded by this; null until it is needed. Its thread also ends when it is garbage collected.
    private ExecutorService idle;

    /// @throws BundleException also if the start took too long; it may still be running
    void run(Duration timeout, Callable<Void> start) throws BundleException {
        ExecutorService thread = take();
        Future<Void> task = thread.submit(() -> {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            try {
                return start.call();
            } finally {
                Thread.currentThread().setContextClassLoader(loader);
            }
        });
        try {
            task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new BundleException(
                    "it did not start within " + InstalledBundles.seconds(timeout)
                            + " (setting start.timeout.millis of network.mycelium.component)",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BundleException("it did not start: " + e, e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BundleException refused
                    ? refused
                    : new BundleException("it did not start: " + e.getCause(), e);
        } finally {
            if (!task.isDone() || !keep(thread)) {
                thread.shutdownNow();
            }
        }
    }

    private synchronized ExecutorService take() {
        ExecutorService thread = idle;
        idle = null;
        return thread != null
                ? thread
                : Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("component-start").factory());
    }

    private synchronized boolean keep(ExecutorService thread) {
        if (idle != null) {
            return false;
        }
        idle = thread;
        return true;
    }

    /// Ends the thread, whose thread-local values would keep the classes of removed bundles in memory.
    synchronized void retire() {
        if (idle != null) {
            idle.close();
            idle = null;
        }
    }
}
