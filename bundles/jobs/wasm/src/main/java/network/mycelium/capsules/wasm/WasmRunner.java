package network.mycelium.capsules.wasm;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.capsules.wasm.wire.Ending;
import network.mycelium.capsules.wasm.wire.Frames;
import network.mycelium.capsules.wasm.wire.Task;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// Runs modules in the workers of a pool.
final class WasmRunner implements JobRunner {
    /// The program's first argument. The name of its file would make equal programs behave differently.
    private static final String PROGRAM_NAME = "program";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final ModuleCache cache;
    private final WorkerPool pool;
    private final SharedWorkers shared;
    private final Labelled<Counter> runs;
    private final Counter starts;
    private final Counter fuel;
    private volatile Optional<String> startFailure = Optional.empty();

    WasmRunner(ModuleCache cache, WorkerPool pool, SharedWorkers shared, Metrics metrics) {
        this.shared = shared;
        this.cache = cache;
        this.pool = pool;
        runs = metrics.counter("mycelium_wasm_runs_total", "Runs, by how they ended", "end");
        starts = metrics.counter("mycelium_wasm_worker_starts_total", "Workers that were started");
        fuel = metrics.counter("mycelium_wasm_fuel_total", "Instructions that programs were charged");
    }

    @Override
    public String kind() {
        return Program.WASM;
    }

    @Override
    public boolean reproducible() {
        return true;
    }

    @Override
    public Program check(Program program) throws ProgramException, IOException {
        ModuleCache.check(file(program));
        return program;
    }

    private static Path file(Program program) throws ProgramException {
        if (program instanceof Program.WasmModule(Path file)) {
            return file;
        }
        throw new ProgramException("The Wasm runner cannot run a program of the kind " + program.kind() + ".");
    }

    /// Why the latest attempt to compile a module or start a worker failed.
    Optional<String> startFailure() {
        return startFailure;
    }

    @Override
    public RunResult run(RunRequest request, OutputStream standardOutput, OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        return run(request, Optional.empty(), standardOutput, standardError);
    }

    @Override
    public RunResult runShared(
            RunRequest request, Supplier<SharedCapacity> terms, OutputStream standardOutput, OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        return run(request, Optional.of(terms), standardOutput, standardError);
    }

    private RunResult run(
            RunRequest request,
            Optional<Supplier<SharedCapacity>> terms,
            OutputStream standardOutput,
            OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        String end = "failed";
        try {
            RunResult result = execute(request, terms, standardOutput, standardError);
            end = result.limit()
                    .map(limit -> limit.name().toLowerCase(Locale.ROOT))
                    .orElse(result.reason().isEmpty() ? "exit" : "trap");
            fuel.add(result.fuel());
            return result;
        } catch (ProgramException e) {
            end = "refused";
            throw e;
        } catch (InterruptedException e) {
            end = "cancelled";
            throw e;
        } finally {
            runs.with(end).add();
        }
    }

    private RunResult execute(
            RunRequest request,
            Optional<Supplier<SharedCapacity>> terms,
            OutputStream standardOutput,
            OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        RunLimits limits = request.limits();
        Task task = task(request);
        var files = new FileTransfer(request);
        if (!files.inputsFit()) {
            return Results.inputsTooLarge(limits);
        }
        ChildProcess worker = worker(request, terms);
        boolean reusable = false;
        long start = System.nanoTime();
        try {
            Ending ending = worker.exchange(limits.time(), (in, out) -> {
                task.write(out);
                files.sendInputs(out);
                out.flush();
                return receive(in, files, limits.outputBytes(), standardOutput, standardError);
            });
            RunResult result = Results.of(ending, limits, worker.takeCpuTime(), since(start));
            reusable = result.reproducible();
            return result;
        } catch (TimeoutException _) {
            return Results.timedOut(limits, worker.takeCpuTime(), since(start));
        } catch (IOException e) {
            if (worker.exceededMemory()) {
                return Results.outOfMemory(limits, since(start));
            }
            throw worker.exceededSharedMemory() ? shared.exhausted() : e;
        } finally {
            if (reusable) {
                pool.release(worker);
            } else {
                pool.discard(worker);
            }
        }
    }

    private static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private static Task task(RunRequest request) throws ProgramException {
        List<String> arguments = Stream.concat(Stream.of(PROGRAM_NAME), request.arguments().stream())
                .toList();
        List<String> environment = request.environment().entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue())
                .toList();
        long bytes = Stream.of(arguments, environment, List.of(request.seed()))
                .flatMap(List::stream)
                .mapToLong(text -> FileTransfer.utf8Length(text) + 1L)
                .sum();
        if (bytes > Frames.MAX_PIECE) {
            throw new ProgramException("The arguments and the environment exceed 1 MiB. Pass the data as an input.");
        }
        RunLimits limits = request.limits();
        return new Task(
                arguments,
                environment,
                request.seed(),
                limits.memoryBytes(),
                limits.fuel(),
                limits.outputBytes(),
                limits.fileBytes());
    }

    private static Ending receive(
            DataInputStream in, FileTransfer files, long room, OutputStream output, OutputStream error)
            throws IOException, ProgramException {
        for (int frame = in.readUnsignedByte(); frame != Frames.END; frame = in.readUnsignedByte()) {
            switch (frame) {
                case Frames.STANDARD_OUTPUT, Frames.STANDARD_ERROR -> {
                    OutputStream stream = frame == Frames.STANDARD_OUTPUT ? output : error;
                    // The node does not rely on the worker to keep the limit.
                    byte[] piece = Frames.readBytes(in, (int) Math.min(Frames.MAX_PIECE, room));
                    room -= piece.length;
                    stream.write(piece);
                    stream.flush();
                }
                case Frames.DIRECTORY, Frames.FILE -> files.receiveOutput(frame == Frames.DIRECTORY, in);
                case Frames.REFUSED -> throw new ProgramException(Frames.readText(in));
                default -> throw new IOException("The worker sent the unknown frame " + frame + ".");
            }
        }
        return Ending.read(in);
    }

    private ChildProcess worker(RunRequest request, Optional<Supplier<SharedCapacity>> terms)
            throws ProgramException, IOException, InterruptedException {
        var key = new WorkerPool.Key(
                request.reuseKey(),
                request.limits().memoryBytes(),
                request.limits().milliCpus(),
                terms.isPresent());
        Optional<ChildProcess> warm = pool.takeIdle(key);
        if (warm.isPresent()) {
            return warm.get();
        }
        Path module = file(request.program());
        long size = ModuleCache.size(module);
        try {
            ChildProcess worker = terms.isEmpty()
                    ? startWorker(key, module, size, Optional.empty())
                    : shared.start(
                            key,
                            terms.get(),
                            bytes -> startWorker(
                                    key, module, size, Optional.of(new SharedCapacity(key.milliCpus(), bytes))));
            startFailure = Optional.empty();
            return worker;
        } catch (CompilerMemory.ShortageException e) {
            throw e;
        } catch (IOException e) {
            startFailure = Optional.of(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    /// The compiled module may be damaged or evicted, so a second attempt compiles it again.
    private ChildProcess startWorker(WorkerPool.Key key, Path module, long size, Optional<SharedCapacity> most)
            throws ProgramException, IOException, InterruptedException {
        Path compiled = cache.compiled(module, key.memoryBytes(), most);
        try {
            return awaitReady(pool.start(key, compiled, size));
        } catch (IOException first) {
            if (pool.isClosed()) {
                throw first;
            }
            Files.deleteIfExists(compiled);
            return awaitReady(pool.start(key, cache.compiled(module, key.memoryBytes(), most), size));
        }
    }

    private ChildProcess awaitReady(ChildProcess worker) throws ProgramException, IOException, InterruptedException {
        starts.add();
        boolean ready = false;
        try {
            ready = worker.exchange(START_TIMEOUT, (in, _) -> {
                worker.awaitConfinement(in);
                return true;
            });
            return worker;
        } catch (TimeoutException e) {
            throw new IOException("The Wasm worker did not start within 2 minutes.", e);
        } finally {
            if (!ready) {
                pool.discard(worker);
            }
        }
    }
}
