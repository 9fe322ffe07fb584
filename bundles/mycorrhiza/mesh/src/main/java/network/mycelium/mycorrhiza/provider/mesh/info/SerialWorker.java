package network.mycelium.mycorrhiza.provider.mesh.info;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/// Runs tasks in order, on a virtual thread that exists only while there are tasks. Thread-safe.
final class SerialWorker implements AutoCloseable {
    private static final Logger LOG = System.getLogger(SerialWorker.class.getName());
    private static final int CAPACITY = 512;

    private final String name;
    private final Duration timeout;
    private final Consumer<String> faults;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private Thread supervisor;
    private boolean closed;
    private boolean failing;
    private volatile boolean stuck;

    interface Task {
        void run() throws Exception;
    }

    /// @param timeout after which a task is interrupted
    /// @param faults receives `dropped`, `failed` or `timeout` for each task that did not succeed
    SerialWorker(String name, Duration timeout, Consumer<String> faults) {
        this.name = name;
        this.timeout = timeout;
        this.faults = faults;
    }

    String name() {
        return name;
    }

    /// Whether a task has exceeded its timeout and still runs.
    boolean isStuck() {
        return stuck;
    }

    /// @return false if the queue is full or closed
    synchronized boolean offer(Task task) {
        if (closed || tasks.size() >= CAPACITY) {
            faults.accept("dropped");
            return false;
        }
        tasks.add(task);
        if (supervisor == null) {
            supervisor = Thread.ofVirtual().name("info-" + name).start(this::drain);
        }
        return true;
    }

    private synchronized Task next() {
        Task task = tasks.poll();
        if (task == null) {
            supervisor = null;
        }
        return task;
    }

    private void drain() {
        for (Task task; (task = next()) != null; ) {
            Task current = task;
            Thread runner = Thread.ofVirtual().name("info-" + name + "-task").start(() -> run(current));
            try {
                if (!runner.join(timeout)) {
                    faults.accept("timeout");
                    LOG.log(Level.WARNING, "the packet handler " + name + " exceeded its timeout, and is interrupted");
                    stuck = true;
                    runner.interrupt();
                    // Starting the next task beside it would let a handler that hangs collect threads without limit.
                    runner.join();
                    stuck = false;
                }
            } catch (InterruptedException closing) {
                runner.interrupt();
                return;
            }
        }
    }

    private void run(Task task) {
        try {
            task.run();
            failing = false;
        } catch (Throwable e) {
            faults.accept("failed");
            LOG.log(failing || isClosed() ? Level.DEBUG : Level.WARNING, "the packet handler " + name + " failed", e);
            failing = true;
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /// Waits until the queued tasks have run, at most for this long.
    void awaitIdle(Duration limit) throws InterruptedException {
        Thread running;
        synchronized (this) {
            running = supervisor;
        }
        if (running != null) {
            running.join(limit.toMillis());
        }
    }

    /// Drops the queued tasks and interrupts the running one.
    @Override
    public synchronized void close() {
        closed = true;
        tasks.clear();
        if (supervisor != null) {
            supervisor.interrupt();
        }
    }
}
