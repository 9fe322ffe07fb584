package network.mycelium.capsules.provider.task;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The virtual threads of one component. Closing interrupts them, and waits until they have ended. Thread-safe.
public final class Workers implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Workers.class.getName());
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final Set<Thread> running = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /// After [#close], the thread starts interrupted.
    public Thread start(String name, Runnable work) {
        Thread thread = Thread.ofVirtual().name(name).unstarted(() -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.log(closed ? Level.DEBUG : Level.ERROR, "the thread " + name + " failed", e);
            } finally {
                running.remove(Thread.currentThread());
            }
        });
        running.add(thread);
        thread.start();
        if (closed) {
            thread.interrupt();
        }
        return thread;
    }

    /// Runs calls in parallel, and returns the values of those that succeeded within the timeout.
    public <T> List<T> gather(String name, List<Callable<T>> calls, Duration timeout) throws InterruptedException {
        List<FutureTask<T>> tasks = calls.stream().map(FutureTask::new).toList();
        tasks.forEach(task -> start(name, task));
        long end = System.nanoTime() + timeout.toNanos();
        List<T> values = new ArrayList<>();
        try {
            for (FutureTask<T> task : tasks) {
                try {
                    values.add(task.get(end - System.nanoTime(), TimeUnit.NANOSECONDS));
                } catch (ExecutionException | TimeoutException e) {
                    LOG.log(Level.DEBUG, "a call of " + name + " failed", e);
                }
            }
        } finally {
            tasks.forEach(task -> task.cancel(true));
        }
        return values;
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        running.forEach(Thread::interrupt);
        long end = System.nanoTime() + GRACE.toNanos();
        try {
            for (Thread thread : List.copyOf(running)) {
                if (!thread.join(Duration.ofNanos(end - System.nanoTime()))) {
                    LOG.log(Level.WARNING, "the thread {0} did not stop", thread.getName());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
