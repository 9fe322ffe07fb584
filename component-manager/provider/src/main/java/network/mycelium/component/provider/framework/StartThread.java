package network.mycelium.component.provider.framework;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.osgi.framework.BundleException;

/// Starts one bundle after another on the same thread, as a framework does at boot. Bundles rely on that: the activator
/// of Log4j's API takes a lock, and releases it while Log4j's core starts. Thread-safe.
final class StartThread {
    private record Worker(ExecutorService executor, AtomicReference<Thread> thread) {}

    /// Guarded by this; null until it is needed. Its thread also ends when it is garbage collected.
    private Worker idle;

    /// @param id of the bundle, for reports
    /// @param cancelled why the start is not wanted any more, if that is so
    /// @throws BundleException also if the start made no progress; it may still be running
    void run(String id, WorkDeadline deadline, Supplier<Optional<String>> cancelled, Callable<Void> start)
            throws BundleException {
        Worker worker = take();
        var done = new CountDownLatch(1);
        Future<Void> task = worker.executor().submit(() -> {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            try {
                return start.call();
            } finally {
                Thread.currentThread().setContextClassLoader(loader);
                done.countDown();
            }
        });
        try {
            deadline.of(worker.thread().get())
                    .await(
                            () -> "still starting " + id,
                            (step, unit) ->
                                    done.await(step, unit) || cancelled.get().isPresent());
            if (done.getCount() > 0) {
                throw cancelled.get().map(BundleException::new).orElseGet(() -> tooSlow(deadline));
            }
            task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BundleException("it did not start: " + e, e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BundleException refused
                    ? refused
                    : new BundleException("it did not start: " + e.getCause(), e);
        } finally {
            if (!task.isDone() || !keep(worker)) {
                worker.executor().shutdownNow();
            }
        }
    }

    private static BundleException tooSlow(WorkDeadline deadline) {
        TimeoutException expired = deadline.expired("it did not start within");
        return new BundleException(
                expired.getMessage() + " (setting start.timeout.millis of network.mycelium.component)", expired);
    }

    private synchronized Worker take() {
        Worker worker = idle;
        idle = null;
        if (worker != null) {
            return worker;
        }
        var thread = new AtomicReference<Thread>();
        return new Worker(
                Executors.newSingleThreadExecutor(task -> {
                    thread.set(
                            Thread.ofPlatform().daemon().name("component-start").unstarted(task));
                    return thread.get();
                }),
                thread);
    }

    private synchronized boolean keep(Worker worker) {
        if (idle != null) {
            return false;
        }
        idle = worker;
        return true;
    }

    /// Ends the thread, whose thread-local values would keep the classes of removed bundles in memory.
    synchronized void retire() {
        if (idle != null) {
            idle.executor().close();
            idle = null;
        }
    }
}
