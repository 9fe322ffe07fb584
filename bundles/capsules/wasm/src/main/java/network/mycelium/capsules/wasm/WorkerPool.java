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

/// The workers of this node. Thread-safe.
final class WorkerPool extends ProcessPool<ChildProcess> {
    /// The memory that the node reserves for a worker's JVM. The job's own reservation covers the program.
    static final long OVERHEAD_BYTES = 96L << 20;

    private static final long MAX_HEAP_BYTES = 64L << 30;

    private final Engine engine;
    private final Resources resources;

    /// What runs share with their worker. The memory limit decides its heap.
    record Key(String reuseKey, long memoryBytes) {}

    WorkerPool(Engine engine, Resources resources, LoopClock clock) {
        super("wasm", clock);
        this.engine = engine;
        this.resources = resources;
    }

    /// Starts a worker for a compiled module.
    ///
    /// @param moduleBytes the size of the original module
    ChildProcess start(Key key, Path compiled, long moduleBytes) throws IOException {
        // The files are on the heap. So are the module's classes, its data and the functions that are interpreted.
        long files = Math.min(key.memoryBytes(), MAX_HEAP_BYTES);
        long heapBytes = files + files / 8 + (128L << 20) + 100 * moduleBytes;
        ChildProcess process = ChildProcess.worker(engine.classPath(), heapBytes, compiled);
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
