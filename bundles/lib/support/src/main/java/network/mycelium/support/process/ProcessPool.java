package network.mycelium.support.process;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.loop.LoopClock;

/// Worker processes. An idle worker waits for the next run with its key, until its idle time ends. Thread-safe.
public class ProcessPool<P extends ChildJvm> implements AutoCloseable {
    /// The idle time of a worker without a reservation: long enough for tasks that follow each other.
    private static final Duration UNRESERVED_IDLE_TIME = Duration.ofSeconds(1);

    private final String component;
    private final LoopClock clock;
    private final ControlLoop reaper;
    private final Map<P, Worker> workers = new HashMap<>();
    /// The most recently used worker is the last.
    private final List<Worker> idle = new ArrayList<>();

    private Duration idleTime = Duration.ofMinutes(1);
    private int maxIdle = 8;
    private boolean closed;

    private final class Worker {
        final Object key;
        final P process;
        final Optional<Runnable> reservation;
        long expiry;

        Worker(Object key, P process, Optional<Runnable> reservation) {
            this.key = key;
            this.process = process;
            this.reservation = reservation;
        }
    }

    /// The workers at one moment.
    public record Counts(int busy, int idle) {}

    /// @param component the owner's name, for messages and the thread
    @SuppressWarnings("this-escape") // The reaper uses no member that a subclass can override.
    public ProcessPool(String component, LoopClock clock) {
        this.component = component;
        this.clock = clock;
        reaper = ControlLoop.adaptive(component + "-workers", Duration.ofSeconds(5), this::retire)
                .clock(clock);
        reaper.start();
    }

    /// Sets how long, and how many, workers stay idle.
    public final synchronized void configure(Duration time, int count) {
        idleTime = time;
        maxIdle = count;
        reaper.wake();
    }

    /// Marks an idle worker with an equal key as busy.
    public final synchronized Optional<P> takeIdle(Object key) {
        Optional<Worker> found = idle.reversed().stream()
                .filter(worker -> worker.key.equals(key) && worker.process.isAlive())
                .findFirst();
        found.ifPresent(idle::remove);
        return found.map(worker -> worker.process);
    }

    /// Adds a new process as a busy worker.
    ///
    /// @param reservation releases the memory that the node reserved for it, if it had enough
    /// @throws IOException if the pool is closed; the process is then killed
    public final P add(Object key, P process, Optional<Runnable> reservation) throws IOException {
        synchronized (this) {
            workers.put(process, new Worker(key, process, reservation));
            if (!closed) {
                return process;
            }
        }
        discard(process);
        throw new IOException("The component " + component + " is stopping.");
    }

    /// Keeps a worker whose run has ended in order.
    public final synchronized void release(P process) {
        if (closed) {
            return;
        }
        Worker worker = workers.get(process);
        boolean brief = worker.reservation.isEmpty() && idleTime.compareTo(UNRESERVED_IDLE_TIME) > 0;
        Duration time = brief ? UNRESERVED_IDLE_TIME : idleTime;
        worker.expiry = clock.nanos() + time.toNanos();
        idle.add(worker);
        reaper.wakeAfter(idle.size() > maxIdle ? Duration.ZERO : time);
    }

    /// Kills a worker that is not idle.
    public final void discard(P process) {
        process.close();
        Worker worker;
        synchronized (this) {
            worker = workers.get(process);
        }
        if (worker != null) {
            worker.reservation.ifPresent(Runnable::run);
        }
        synchronized (this) {
            workers.remove(process);
        }
    }

    private Duration retire() {
        List<Worker> retired = new ArrayList<>();
        Duration wait;
        synchronized (this) {
            long now = clock.nanos();
            Predicate<Worker> over = worker -> worker.expiry - now <= 0 || !worker.process.isAlive();
            retired.addAll(idle.stream().filter(over).toList());
            idle.removeAll(retired);
            while (idle.size() > maxIdle) {
                retired.add(idle.removeFirst());
            }
            wait = idle.stream()
                    .map(worker -> Duration.ofNanos(worker.expiry - now))
                    .min(Duration::compareTo)
                    .orElse(ControlLoop.UNTIL_WOKEN);
        }
        retired.forEach(worker -> discard(worker.process));
        return wait;
    }

    /// Whether [#close] was called.
    public final synchronized boolean isClosed() {
        return closed;
    }

    /// How many workers are busy and idle.
    public final synchronized Counts counts() {
        return new Counts(workers.size() - idle.size(), idle.size());
    }

    /// Kills all workers, also those in a run.
    @Override
    public final void close() {
        List<P> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(workers.keySet());
            idle.clear();
        }
        reaper.close();
        all.forEach(this::discard);
    }
}
