package network.mycelium.telemetry.models.runner;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.support.loop.LoopClock;
import network.mycelium.support.process.ProcessPool;
import network.mycelium.support.sandbox.Sandbox;

/// The workers of this node. An idle worker keeps its model loaded. Thread-safe.
final class WorkerPool extends ProcessPool<WorkerProcess> {
    private static final Duration IDLE_TIME = Duration.ofMinutes(1);
    private static final int MAX_IDLE = 4;

    final Sandbox sandbox = new Sandbox("ONNX");

    private final WorkerFiles files;
    private final Resources resources;
    private volatile Optional<String> startFailure = Optional.empty();

    /// What runs share with their worker.
    record Key(String reuseKey, long memoryBytes, long milliCpus) {
        Key(String reuseKey, RunLimits limits) {
            this(reuseKey, limits.memoryBytes(), limits.milliCpus());
        }
    }

    WorkerPool(WorkerFiles files, Resources resources) {
        super("models", LoopClock.SYSTEM);
        this.files = files;
        this.resources = resources;
        configure(IDLE_TIME, MAX_IDLE);
    }

    /// Why the latest attempt to start a worker failed.
    Optional<String> startFailure() {
        return startFailure;
    }

    /// Returns a new busy worker that has loaded the runtime.
    WorkerProcess start(Key key, RunLimits limits, long modelBytes, RuntimeStore.Search search)
            throws IOException, InterruptedException {
        try {
            var process = new WorkerProcess(sandbox, files.options(search), limits);
            awaitStart(add(key, process, reserve(process, modelBytes)));
            startFailure = Optional.empty();
            return process;
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                startFailure = Optional.of(String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    private void awaitStart(WorkerProcess process) throws IOException, InterruptedException {
        try {
            process.awaitStart();
        } catch (IOException e) {
            // The unpacked files may be damaged.
            files.invalidate();
            discard(process);
            throw e;
        } catch (InterruptedException e) {
            discard(process);
            throw e;
        }
    }

    /// Covers what an idle worker uses. A job has its own reservation, and runs even if the node has no more.
    private Optional<Runnable> reserve(WorkerProcess process, long modelBytes) {
        try {
            Reservation reservation = resources.reserve(
                    "ONNX worker " + process.pid(), Map.of(Resource.MEMORY, WorkerProcess.OVERHEAD_BYTES + modelBytes));
            return Optional.of(reservation::close);
        } catch (ResourcesException _) {
            return Optional.empty();
        }
    }
}
