package network.mycelium.capsules.wasm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.support.loop.LoopClock;
import network.mycelium.support.process.ProcessPool;
import network.mycelium.support.sandbox.Sandbox;
import network.mycelium.support.sandbox.SandboxedJvm.Limits;

/// The workers of this node. Thread-safe.
final class WorkerPool extends ProcessPool<ChildProcess> {
    /// The memory that the node reserves for a worker's JVM. The job's own reservation covers the program.
    static final long OVERHEAD_BYTES = 96L << 20;

    private static final long MAX_HEAP_BYTES = 64L << 30;

    /// What a worker may use beside its heap: the JVM, the JIT compiler's work on large functions, and deep stacks.
    private static final long NATIVE_BYTES = 256L << 20;

    private final Engine engine;
    private final Sandbox sandbox;
    private final Resources resources;

    /// What runs share with their worker. The limits decide its heap and its cgroup.
    ///
    /// @param shared whether it is one of the [SharedWorkers]
    record Key(String reuseKey, long memoryBytes, long milliCpus, boolean shared) {}

    WorkerPool(Engine engine, Sandbox sandbox, Resources resources, LoopClock clock) {
        super("wasm", clock);
        this.engine = engine;
        this.sandbox = sandbox;
        this.resources = resources;
    }

    /// Starts a worker for a compiled module.
    ///
    /// @param moduleBytes the size of the original module
    ChildProcess start(Key key, Path compiled, long moduleBytes) throws IOException {
        // The files are on the heap. So are the module's classes, its data and the functions that are interpreted.
        long files = Math.min(key.memoryBytes(), MAX_HEAP_BYTES);
        long heapBytes = files + files / 8 + (128L << 20) + 100 * moduleBytes;
        // Linear memory is outside the heap, but shares the job's limit with the files.
        var limits = new Limits(heapBytes, heapBytes + NATIVE_BYTES, key.milliCpus(), key.shared());
        ChildProcess process = ChildProcess.worker(sandbox, engine.classPath(), limits, compiled);
        return add(key, process, reserve(process));
    }

    /// A job that has its own reservation runs even if the node has no more.
    private Optional<Runnable> reserve(ChildProcess process) {
        try {
            Reservation reservation =
                    resources.reserve("Wasm worker " + process.pid(), Map.of(Resource.MEMORY, OVERHEAD_BYTES));
            return Optional.of(reservation::close);
        } catch (ResourcesException _) {
            return Optional.empty();
        }
    }
}
