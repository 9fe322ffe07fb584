package network.mycelium.capsules.wasm;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.loop.LoopClock;

/// The workers of this node. An idle worker waits for the next run with its key. Thread-safe.
final class WorkerPool implements AutoCloseable {
    /// The memory that the node reserves for a worker's JVM. The job's own reservation covers the program.
    static final long OVERHEAD_BYTES = 96L << 20;
    /// The idle time of a worker without a reservation: long enough for tasks that follow each other.
    private static final Duration UNRESERVED_IDLE_TIME = Duration.ofSeconds(1);

    private static final long MAX_HEAP_BYTES = 64L << 30;

    private final Engine engine;
    private final Resources resources;
    private final LoopClock clock;
    private final ControlLoop reaper;
    private final Set<Worker> workers = new HashSet<>();
    /// The most recently used worker is the last.
    private final List<Worker> idle = new ArrayList<>();

    private Duration idleTime = Duration.ofMinutes(1);
    private int maxIdle = 8;
    private boolean closed;

    /// What runs share with their worker. The memory limit decides its heap.
    record Key(String reuseKey, long memoryBytes) {}

    static final class Worker {
        final ChildProcess process;
        /// The CPU time that earlier results reported.
        Duration reportedCpu = Duration.ZERO;

        private final Key key;
        private final Optional<Reservation> reservation;
        private long expiry;

        private Worker(Key key, ChildProcess process, Optional<Reservation> reservation) {
            this.key = key;
            this.process = process;
            this.reservation = reservation;
        }
    }

    record Counts(int busy, int idle) {}

    WorkerPool(Engine engine, Resources resources, LoopClock clock) {
        this.engine = engine;
        this.resources = resources;
        this.clock = clock;
        reaper = ControlLoop.adaptive("wasm-workers", Duration.ofSeconds(5), this::retire)
                .clock(clock);
        reaper.start();
    }

    synchronized void configure(Duration time, int count) {
        idleTime = time;
        maxIdle = count;
        reaper.wake();
    }

    synchronized Optional<Worker> takeIdle(Key key) {
        Optional<Worker> found = idle.reversed().stream()
                .filter(worker -> worker.key.equals(key) && worker.process.isAlive())
                .findFirst();
        found.ifPresent(idle::remove);
        return found;
    }

    /// Starts a worker for a compiled module.
    ///
    /// @param moduleBytes the size of the original module
    Worker start(Key key, Path compiled, long moduleBytes) throws IOException {
        // The files are on the heap. So are the module's classes, its data and the functions that are interpreted.
        long files = Math.min(key.memoryBytes(), MAX_HEAP_BYTES);
        long heapBytes = files + files / 8 + (128L << 20) + 100 * moduleBytes;
        ChildProcess process = ChildProcess.worker(engine.classPath(), heapBytes, compiled);
        var worker = new Worker(key, process, reserve(process));
        synchronized (this) {
            if (!closed) {
                workers.add(worker);
                return worker;
            }
        }
        discard(worker);
        throw new IOException("The component wasm is stopping.");
    }

    /// A job that has its own reservation runs even if the node has no more.
    private Optional<Reservation> reserve(ChildProcess process) {
        try {
            return Optional.of(
                    resources.reserve("Wasm worker " + process.pid(), Map.of(Resource.MEMORY, OVERHEAD_BYTES)));
        } catch (ResourcesException _) {
            return Optional.empty();
        }
    }

    /// Keeps a worker whose run has ended in order.
    synchronized void release(Worker worker) {
        boolean brief = worker.reservation.isEmpty() && idleTime.compareTo(UNRESERVED_IDLE_TIME) > 0;
        Duration time = brief ? UNRESERVED_IDLE_TIME : idleTime;
        worker.expiry = clock.nanos() + time.toNanos();
        idle.add(worker);
        reaper.wakeAfter(idle.size() > maxIdle ? Duration.ZERO : time);
    }

    void discard(Worker worker) {
        worker.process.close();
        worker.reservation.ifPresent(Reservation::close);
        synchronized (this) {
            workers.remove(worker);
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
        retired.forEach(this::discard);
        return wait;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized Counts counts() {
        return new Counts(workers.size() - idle.size(), idle.size());
    }

    /// Kills all workers, also those in a run.
    @Override
    public void close() {
        List<Worker> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(workers);
            idle.clear();
        }
        reaper.close();
        all.forEach(this::discard);
    }
}
