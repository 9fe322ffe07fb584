package network.mycelium.telemetry.models.runner;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.RunUsage;
import network.mycelium.node.command.Sizes;
import network.mycelium.telemetry.models.runner.WorkerProcess.Response;
import network.mycelium.telemetry.models.worker.WorkerProtocol;

/// One use of a busy worker, within one time limit. Closing it returns the worker to the pool, or kills it.
final class WorkerRun implements AutoCloseable {
    /// The exit code for an invalid model or input.
    static final int INVALID = 1;

    /// The exit codes after SIGHUP, SIGINT, SIGKILL and SIGTERM. The model is not at fault, so the job tries again.
    private static final Set<Integer> STOPPED = Set.of(129, 130, 137, 143);

    private final WorkerPool pool;
    private final WorkerProcess worker;
    private final RunLimits limits;
    private final long start = System.nanoTime();
    private boolean reusable;

    /// The model gave no output.
    static final class FailedException extends Exception {
        private static final long serialVersionUID = 1;

        final transient RunResult result;

        FailedException(RunResult result) {
            super(result.reason());
            this.result = result;
        }
    }

    private interface Request {
        Response send(Duration timeout) throws IOException, ExecutionException, InterruptedException, TimeoutException;
    }

    WorkerRun(WorkerPool pool, WorkerProcess worker, RunLimits limits) {
        this.pool = pool;
        this.worker = worker;
        this.limits = limits;
    }

    LoadedModel load(Path model) throws FailedException, IOException, InterruptedException {
        Response response = send(timeout -> worker.load(model, timeout));
        if (response instanceof WorkerProcess.Loaded(LoadedModel loaded)) {
            return loaded;
        }
        throw failure(response);
    }

    RunResult run(Path input, OutputStream out) throws FailedException, IOException, InterruptedException {
        Response response = send(timeout -> worker.run(input, limits.outputBytes(), timeout));
        reusable = true;
        if (response instanceof WorkerProcess.Output output) {
            out.write(output.json());
            return result(0, Optional.empty(), "", output.memoryBytes());
        }
        throw failure(response);
    }

    private FailedException failure(Response response) {
        return response instanceof WorkerProcess.Refused(String reason)
                ? new FailedException(result(INVALID, Optional.empty(), reason, 0))
                : exceeded(Limit.OUTPUT, Sizes.text(limits.outputBytes()), "Split the input.");
    }

    private Response send(Request request) throws FailedException, IOException, InterruptedException {
        try {
            return request.send(limits.time().minus(elapsed()));
        } catch (TimeoutException _) {
            Duration time = limits.time();
            String text = time.toNanosPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
            throw exceeded(Limit.TIME, text, "Raise --timeout, or split the input.");
        } catch (ExecutionException e) {
            OptionalInt exit = worker.exitCode();
            if (exit.equals(OptionalInt.of(WorkerProtocol.MEMORY_EXIT)) || worker.exceededMemory()) {
                String text = Sizes.text(limits.memoryBytes());
                throw exceeded(Limit.MEMORY, text, "Raise --memory, or split the input.");
            }
            if (exit.isEmpty() || STOPPED.contains(exit.getAsInt()) || pool.isClosed()) {
                throw worker.explain(e);
            }
            String reason = "The model crashed its worker. " + worker.explain(e).getMessage();
            throw new FailedException(result(RunResult.TRAPPED, Optional.empty(), reason, 0));
        }
    }

    private FailedException exceeded(Limit limit, String value, String remedy) {
        String reason = "The model exceeded the %s limit of %s. %s"
                .formatted(limit.name().toLowerCase(Locale.ROOT), value, remedy);
        return new FailedException(result(RunResult.LIMITED, Optional.of(limit), reason, 0));
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private RunResult result(int exitCode, Optional<Limit> limit, String reason, long memoryBytes) {
        Duration used = worker.cpuTime().minus(worker.reportedCpu);
        Duration cpuTime = used.isNegative() ? Duration.ZERO : used;
        worker.reportedCpu = worker.reportedCpu.plus(cpuTime);
        return new RunResult(exitCode, limit, reason, 0, new RunUsage(cpuTime, elapsed(), memoryBytes), false);
    }

    @Override
    public void close() {
        if (reusable) {
            pool.release(worker);
        } else {
            pool.discard(worker);
        }
    }
}
