package network.mycelium.capsules.wasm;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.node.command.Sizes;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.sandbox.Sandbox;

/// Keeps the workers and compilers of other members' tasks together within what the owner shares. Thread-safe.
///
/// A JVM takes more than its job's memory, by an amount that depends on the module. One limit for all of them lets
/// each use what the others leave.
final class SharedWorkers implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(2);

    private final Sandbox sandbox;
    private final WorkerPool pool;
    private final ControlLoop watcher = ControlLoop.adaptive("wasm-shared", POLL, this::watch);
    private final Map<ChildProcess, WorkerPool.Key> workers = new HashMap<>();
    private Supplier<SharedCapacity> terms = () -> SharedCapacity.NONE;
    private SharedCapacity last = SharedCapacity.NONE;
    private boolean applied;
    private int starting;

    SharedWorkers(Sandbox sandbox, WorkerPool pool) {
        this.sandbox = sandbox;
        this.pool = pool;
        watcher.start();
    }

    /// Compiles a module if necessary, and starts its worker.
    interface Start {
        ChildProcess within(long sharedBytes) throws ProgramException, IOException, InterruptedException;
    }

    ChildProcess start(WorkerPool.Key key, Supplier<SharedCapacity> current, Start start)
            throws ProgramException, IOException, InterruptedException {
        long bytes = begin(current);
        try {
            ChildProcess worker = start.within(bytes);
            synchronized (this) {
                workers.put(worker, key);
            }
            return worker;
        } catch (CompilerMemory.ShortageException e) {
            discardIdle();
            throw e;
        } finally {
            synchronized (this) {
                starting--;
            }
        }
    }

    private synchronized long begin(Supplier<SharedCapacity> current) throws IOException {
        terms = current;
        follow();
        if (last.equals(SharedCapacity.NONE)) {
            throw new CompilerMemory.ShortageException(0);
        }
        starting++;
        watcher.wakeAfter(POLL);
        return last.memoryBytes();
    }

    private synchronized Duration watch() throws IOException {
        workers.keySet().removeIf(worker -> !worker.isAlive());
        if (workers.isEmpty() && starting == 0) {
            return ControlLoop.UNTIL_WOKEN;
        }
        follow();
        return POLL;
    }

    private void follow() throws IOException {
        SharedCapacity now = terms.get();
        boolean none = now.milliCpus() == 0 || now.memoryBytes() == 0;
        if (none || now.milliCpus() < last.milliCpus() || now.memoryBytes() < last.memoryBytes()) {
            discardIdle();
        }
        // Without capacity, the end of the grants stops the busy workers.
        if (!none && !(applied && now.equals(last))) {
            applied = sandbox.limitShared(now.milliCpus(), now.memoryBytes());
            if (sandbox.sharedExceeds(now.memoryBytes())) {
                workers.keySet().forEach(ChildProcess::close);
            }
        }
        last = none ? SharedCapacity.NONE : now;
    }

    /// Explains why the kernel killed a worker, and makes room for the next attempt.
    synchronized IOException exhausted() {
        discardIdle();
        return new IOException(
                "The tasks of other members need more than the %s that this node shares, with their JVMs."
                        .formatted(Sizes.text(last.memoryBytes())));
    }

    /// Each worker's key is tried once, which takes all that are idle.
    private synchronized void discardIdle() {
        workers.values().forEach(key -> pool.takeIdle(key).ifPresent(pool::discard));
    }

    @Override
    public void close() {
        watcher.close();
    }
}
