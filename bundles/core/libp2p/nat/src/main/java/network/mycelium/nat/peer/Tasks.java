package network.mycelium.nat.peer;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Runs blocking network calls on virtual threads, at most one for each key. Thread-safe.
public final class Tasks implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Tasks.class.getName());
    private static final Duration STOP = Duration.ofSeconds(3);

    /// Its failure is expected, and is logged for debugging only.
    public interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final Map<Object, Thread> running = new ConcurrentHashMap<>();
    private boolean closed;

    /// Does nothing if the same task is running for the subject, or after [#close].
    public synchronized void start(String name, Object subject, Task task) {
        var key = Map.entry(name, subject);
        if (closed || running.containsKey(key)) {
            return;
        }
        Thread thread = Thread.ofVirtual().name("nat-" + name).unstarted(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                LOG.log(Level.DEBUG, "{0} failed for {1}: {2}", name, subject, e.getMessage());
            } finally {
                running.remove(key);
            }
        });
        running.put(key, thread);
        thread.start();
    }

    public boolean isRunning(String name, Object subject) {
        return running.containsKey(Map.entry(name, subject));
    }

    /// Interrupts the tasks, and waits briefly for them.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        running.values().forEach(Thread::interrupt);
        long until = System.nanoTime() + STOP.toNanos();
        try {
            for (Thread thread : running.values()) {
                thread.join(Duration.ofNanos(until - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
