package network.mycelium.mycorrhiza.provider.simulate;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.thread.Uninterruptible;

/// Runs one simulation at a time, and remembers the last runs. Thread-safe.
///
/// A simulation has a platform thread. On a virtual thread it would occupy a carrier that the node's heartbeats need.
final class SimulationRunner {
    private static final int REMEMBERED = 20;

    enum Outcome {
        RUNNING,
        COMPLETED,
        CANCELLED,
        FAILED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param detail the main figures, or why there are none
    record Run(Instant started, String kind, long seed, Outcome outcome, String detail) {}

    private final Labelled<Counter> counts;
    private final Labelled<Histogram> durations;
    // Guarded by this. The newest run is first.
    private final Deque<Run> runs = new ArrayDeque<>();
    private FutureTask<Report> task;
    private Thread worker;
    private boolean closed;

    SimulationRunner(Metrics metrics) {
        counts = metrics.counter("mycelium_simulate_runs_total", "Simulations that ended.", "kind", "outcome");
        durations = metrics.histogram(
                "mycelium_simulate_run_seconds",
                "Real time that simulations took.",
                new double[] {0.1, 1, 10, 60, 300},
                "kind");
        metrics.gauge("mycelium_simulate_running", "Simulations that run now.", () -> isRunning() ? 1 : 0);
    }

    /// A simulation calls this between its steps.
    static void checkCancelled() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("The simulation was cancelled.");
        }
    }

    /// Runs a simulation, and cancels it when the caller is interrupted.
    Report run(String kind, long seed, Duration timeout, Callable<Report> simulation)
            throws CommandException, InterruptedException {
        long started = System.nanoTime();
        var future = new FutureTask<>(simulation);
        start(kind, seed, future);
        Outcome outcome = Outcome.CANCELLED;
        String detail = "The simulation was cancelled.";
        try {
            Report report = future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            outcome = Outcome.COMPLETED;
            detail = report.summary();
            return report;
        } catch (TimeoutException e) {
            detail = "The simulation exceeded %d s. Simulate less, or raise timeout.seconds of %s."
                    .formatted(timeout.toSeconds(), SimulateCommands.PID);
            throw failure(detail, e);
        } catch (CancellationException e) {
            throw failure(detail, e);
        } catch (ExecutionException e) {
            outcome = Outcome.FAILED;
            detail = "The simulation failed: " + e.getCause();
            throw failure(detail, e.getCause());
        } finally {
            stop();
            durations.with(kind).record(Duration.ofNanos(System.nanoTime() - started));
            finish(outcome, detail);
        }
    }

    private static CommandException failure(String message, Throwable cause) {
        var failure = new CommandException(1, message);
        failure.initCause(cause);
        return failure;
    }

    private synchronized void start(String kind, long seed, FutureTask<Report> future) throws CommandException {
        if (closed) {
            throw new CommandException(1, "The component simulate is stopping. Load it again.");
        }
        if (isRunning()) {
            throw new CommandException(1, "Another simulation is running. Wait for it, or run `simulate stop`.");
        }
        task = future;
        worker = Thread.ofPlatform().name("simulation").daemon().start(future);
        runs.addFirst(new Run(Instant.now().truncatedTo(ChronoUnit.SECONDS), kind, seed, Outcome.RUNNING, ""));
        if (runs.size() > REMEMBERED) {
            runs.removeLast();
        }
    }

    private synchronized void finish(Outcome outcome, String detail) {
        Run run = runs.removeFirst();
        runs.addFirst(new Run(run.started(), run.kind(), run.seed(), outcome, detail));
        counts.with(run.kind(), outcome.text()).add();
        task = null;
        worker = null;
    }

    /// Cancels the running simulation, and waits for its thread.
    ///
    /// @return whether a simulation was cancelled
    boolean stop() {
        Thread stopping;
        boolean cancelled;
        synchronized (this) {
            if (!isRunning()) {
                return false;
            }
            stopping = worker;
            cancelled = task.cancel(true);
        }
        Uninterruptible.run("simulation-stop", stopping::join);
        return cancelled;
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        stop();
    }

    synchronized boolean isRunning() {
        return task != null;
    }

    /// The last runs, newest first.
    synchronized List<Run> runs() {
        return List.copyOf(runs);
    }
}
