package network.mycelium.telemetry.models.runner;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.support.process.ProcessPool;
import network.mycelium.support.sandbox.Sandbox;
import network.mycelium.telemetry.models.runner.RuntimeStore.Search;

/// Runs an ONNX file on the one JSON input of a task, and writes its outputs as JSON to the standard output.
public final class OnnxRunner implements JobRunner, AutoCloseable {
    /// The kind of its programs.
    public static final String ONNX = "onnx";

    /// The version of the rules for inputs and outputs.
    public static final String PROFILE = "onnx-json-1";

    private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(2);

    /// How many times larger than its file a loaded model may be.
    private static final int MAX_EXPANSION = 40;

    private final WorkerFiles files;
    private final Resources resources;
    private final WorkerPool pool;
    private final Labelled<Counter> runs;
    private final Counter starts;

    /// Starts no process until the first run.
    public OnnxRunner(WorkerFiles files, Resources resources, Metrics metrics) {
        this.files = files;
        this.resources = resources;
        pool = new WorkerPool(files, resources);
        runs = metrics.counter("mycelium_models_runs_total", "Tasks that ran on this node, by how they ended.", "end");
        starts = metrics.counter("mycelium_models_worker_starts_total", "Workers that were started.");
        metrics.gauge(
                "mycelium_models_busy_workers",
                "Workers that run a model.",
                () -> pool.counts().busy());
        metrics.gauge(
                "mycelium_models_idle_workers",
                "Workers that wait for a run.",
                () -> pool.counts().idle());
    }

    @Override
    public String kind() {
        return ONNX;
    }

    /// Floating-point results depend on the CPU.
    @Override
    public boolean reproducible() {
        return false;
    }

    /// Obtains the runtime, so that the member that runs the job can get it from this node. It loads no model,
    /// because it precedes each inference.
    @Override
    public Program check(Program program) throws ProgramException, IOException, InterruptedException {
        file(program);
        files.options(Search.MEMBERS_THEN_MAVEN);
        return program;
    }

    private static Path file(Program program) throws ProgramException {
        if (program instanceof Program.Content content
                && content.kind().equals(ONNX)
                && content.profile().equals(PROFILE)) {
            return content.file();
        }
        throw new ProgramException("This release runs only the profile %s of the kind %s.".formatted(PROFILE, ONNX));
    }

    /// Obtains the runtime if necessary, and starts a worker to see that it loads on this node.
    public void prepare() throws IOException, InterruptedException {
        pool.discard(start(new WorkerPool.Key("", RunLimits.DEFAULT), RunLimits.DEFAULT, 0, Search.HOLDERS_THEN_MAVEN));
    }

    /// Loads a model in a worker of its own.
    ///
    /// @throws ProgramException if it cannot be loaded
    public LoadedModel inspect(Path model) throws ProgramException, IOException, InterruptedException {
        long bytes = Files.size(model);
        long free = Math.max(resources.usage().get(Resource.MEMORY).free(), RunLimits.DEFAULT.memoryBytes());
        RunLimits limits = RunLimits.DEFAULT
                .withMemoryBytes(Math.min(free, (1L << 30) + MAX_EXPANSION * bytes))
                .withTime(LOAD_TIMEOUT);
        WorkerProcess worker = start(new WorkerPool.Key("", limits), limits, bytes, Search.HOLDERS_THEN_MAVEN);
        try (var run = new WorkerRun(pool, worker, limits)) {
            return run.load(model);
        } catch (WorkerRun.FailedException e) {
            // The usual remedies are options of a run.
            throw new ProgramException(
                    e.result.limit().isEmpty()
                            ? e.getMessage()
                            : "Loading it takes more than %s of memory, or 2 minutes."
                                    .formatted(Sizes.text(limits.memoryBytes())),
                    e);
        }
    }

    private WorkerProcess start(WorkerPool.Key key, RunLimits limits, long modelBytes, Search search)
            throws IOException, InterruptedException {
        WorkerProcess worker = pool.start(key, limits, modelBytes, search);
        starts.add();
        return worker;
    }

    @Override
    public RunResult run(RunRequest request, OutputStream standardOutput, OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        String end = "failed";
        try {
            RunResult result = execute(request, standardOutput);
            end = switch (result.exitCode()) {
                case 0 -> "succeeded";
                case WorkerRun.INVALID -> "invalid";
                default ->
                    result.limit()
                            .map(limit -> limit.name().toLowerCase(Locale.ROOT))
                            .orElse("crashed");
            };
            return result;
        } catch (InterruptedException e) {
            end = "cancelled";
            throw e;
        } finally {
            runs.with(end).add();
        }
    }

    private RunResult execute(RunRequest request, OutputStream out)
            throws ProgramException, IOException, InterruptedException {
        Path model = file(request.program());
        Path input = request.inputs().values().stream()
                .filter(only -> request.inputs().size() == 1 && Files.isRegularFile(only))
                .findFirst()
                .orElseThrow(() -> new ProgramException("A model takes exactly one input, which is a JSON file."));
        RunLimits limits = request.limits();
        var key = new WorkerPool.Key(request.reuseKey(), limits);
        Optional<WorkerProcess> warm = pool.takeIdle(key);
        // What a limit has beyond the default is for the loaded model.
        long modelBytes = Math.max(Files.size(model), limits.memoryBytes() - RunLimits.DEFAULT.memoryBytes());
        WorkerProcess worker = warm.isPresent() ? warm.get() : start(key, limits, modelBytes, Search.MEMBERS);
        try (var run = new WorkerRun(pool, worker, limits)) {
            if (warm.isEmpty()) {
                run.load(model);
            }
            return run.run(input, out);
        } catch (WorkerRun.FailedException e) {
            return e.result;
        }
    }

    /// How many workers are busy and idle.
    public ProcessPool.Counts workers() {
        return pool.counts();
    }

    /// What this host applied to the latest worker.
    public Sandbox.Status sandbox() {
        return pool.sandbox.status();
    }

    /// Why the latest attempt to start a worker failed.
    public Optional<String> startFailure() {
        return pool.startFailure();
    }

    /// Kills all workers.
    @Override
    public void close() {
        pool.close();
        pool.sandbox.close();
    }
}
