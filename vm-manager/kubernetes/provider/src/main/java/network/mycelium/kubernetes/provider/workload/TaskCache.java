package network.mycelium.kubernetes.provider.workload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.containers.Replicas;
import network.mycelium.containers.TaskStatus;

/// Requests the status of replicas from their nodes in the background, so that an unreachable node delays no pass.
final class TaskCache {
    private static final Logger LOG = System.getLogger(TaskCache.class.getName());
    private static final Duration UNREADY_AGE = Duration.ofSeconds(1);
    private static final Duration READY_AGE = Duration.ofMinutes(1);
    private static final Duration RETENTION = Duration.ofMinutes(2);
    private static final int MOST_REQUESTS = 16;

    private final Replicas replicas;
    private final Executor executor;
    private final Runnable changed;
    private final Semaphore requests = new Semaphore(MOST_REQUESTS);
    /// For the caller's thread alone.
    private final Map<String, Entry> entries = new HashMap<>();

    private static final class Entry {
        volatile Optional<TaskStatus> status = Optional.empty();
        volatile boolean isRequested;
        boolean wasReady;
        long due = System.nanoTime();
        long used;
    }

    /// @param changed called on another thread when a status has changed
    TaskCache(Replicas replicas, Executor executor, Runnable changed) {
        this.replicas = replicas;
        this.executor = executor;
        this.changed = changed;
    }

    /// As `NativeView.task`.
    Optional<TaskStatus> get(String selector, String incarnation, boolean ready) {
        Entry entry = entries.computeIfAbsent(selector + " " + incarnation, _ -> new Entry());
        entry.used = System.nanoTime();
        if (!entry.isRequested && (entry.used - entry.due >= 0 || entry.wasReady != ready)) {
            entry.isRequested = true;
            entry.wasReady = ready;
            entry.due = entry.used + (ready ? READY_AGE : UNREADY_AGE).toNanos();
            executor.execute(() -> request(selector, entry));
        }
        return entry.status;
    }

    /// Forgets the replicas that are no longer requested.
    void prune() {
        long now = System.nanoTime();
        entries.values().removeIf(entry -> now - entry.used > RETENTION.toNanos());
    }

    private void request(String selector, Entry entry) {
        try {
            requests.acquire();
            try {
                List<ReplicaHandle> found = replicas.find(selector);
                Optional<TaskStatus> status = found.isEmpty()
                        ? entry.status
                        : Optional.of(found.getFirst().status());
                if (!status.equals(entry.status)) {
                    entry.status = status;
                    changed.run();
                }
            } finally {
                requests.release();
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.DEBUG, "{0} keeps its last status: {1}", selector, e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            entry.isRequested = false;
        }
    }
}
