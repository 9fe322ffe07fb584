package network.mycelium.mycorrhiza.provider.mesh.info;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import network.mycelium.mycorrhiza.mesh.PacketPriority;

/// Runs tasks by priority and then in order, on a virtual thread that exists only while there are tasks. Thread-safe.
final class SerialWorker implements AutoCloseable {
    private static final Logger LOG = System.getLogger(SerialWorker.class.getName());
    private static final int CAPACITY = 512;

    /// The rest is for urgent tasks, so that a flood of others cannot exclude them.
    private static final int SHARED_CAPACITY = CAPACITY / 8 * 7;

    private final String name;
    private final Duration timeout;
    private final Consumer<String> faults;
    private final Queue<Queued> tasks =
            new PriorityQueue<>(Comparator.comparing(Queued::priority).thenComparingLong(Queued::number));
    private long offered;
    private Thread supervisor;
    private boolean closed;
    private boolean failing;
    private volatile boolean stuck;

    private record Queued(PacketPriority priority, long number, Task task) {}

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
    synchronized boolean offer(PacketPriority priority, Task task) {
        if (closed || tasks.size() >= (priority == PacketPriority.URGENT ? CAPACITY : SHARED_CAPACITY)) {
            faults.accept("dropped");
            return false;
        }
        tasks.add(new Queued(priority, offered++, task));
        if (supervisor == null) {
            supervisor = Thread.ofVirtual().name("info-" + name).start(this::drain);
        }
        return true;
    }

    private synchronized Task next() {
        if (tasks.isEmpty()) {
            supervisor = null;
            return null;
        }
        return tasks.remove().task();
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
