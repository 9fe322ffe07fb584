package network.mycelium.containers.provider.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.driver.RuntimeTask;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;

/// Runs the container of one attempt on its own thread. The container stays until [#release], so that its exit code
/// survives a crash of the node's process until it is recorded. Thread-safe.
final class AttemptTask implements TaskContext {
    private static final String ATTEMPT = "MYCELIUM_JOB_ATTEMPT";

    private static final Logger LOG = System.getLogger(AttemptTask.class.getName());
    /// Exit codes above this one report a signal.
    private static final int SIGNAL = 128;

    private static final long POLL_MILLIS = 100;

    private final Document document;
    private final long id;
    private final int slot;
    private final JobLogs logs;
    private final Runnable changed;

    private volatile Outcome outcome = new Outcome.Pending();
    private volatile Container container;
    private volatile Thread thread;
    /// Guarded by this, as `interruptible`.
    private boolean released;
    private boolean interruptible;

    /// Creates or adopts the container.
    interface Launch {
        RuntimeTask start(AttemptTask context) throws Exception;
    }

    /// @param document as [#document(Document, JobRun, Attempt)] returns it
    /// @param changed called when the outcome changes, and when the container is gone
    AttemptTask(Document document, int slot, JobLogs logs, Runnable changed) {
        this.document = document;
        this.id = Long.parseLong(document.deployment().program().environment().get(ATTEMPT));
        this.slot = slot;
        this.logs = logs;
        this.changed = changed;
    }

    /// The variables give each attempt its own container ID, and identify it after a restart of the node.
    static Document document(Document job, JobRun run, Attempt attempt) {
        Map<String, String> environment =
                new TreeMap<>(job.deployment().program().environment());
        environment.put("MYCELIUM_JOB_RUN", Long.toString(run.number()));
        environment.put("MYCELIUM_JOB_INDEX", Integer.toString(attempt.index()));
        environment.put(ATTEMPT, Long.toString(attempt.id()));
        return job.with("environment", environment);
    }

    static boolean isAttemptOf(Deployment found, Deployment job) {
        return found.uid().equals(job.uid()) && found.program().environment().containsKey(ATTEMPT);
    }

    /// Continues with a container that ran before this process started.
    void adopt(Container found, TaskLauncher launcher) {
        start(_ -> {
            try {
                return launcher.adopt(found, spec(), this::restart);
            } catch (IOException e) {
                // The driver has removed it. If it exited by itself first, that is the attempt's result.
                logs.save(logName(), found);
                report(
                        found.exitCode() >= 0 && found.exitCode() <= SIGNAL
                                ? outcomeOf(found)
                                : new Outcome.Lost(e.getMessage()));
                throw e;
            }
        });
    }

    void start(Launch launch) {
        thread = Thread.ofVirtual().name("job-" + deployment()).unstarted(() -> run(launch));
        thread.start();
    }

    private void run(Launch launch) {
        try (RuntimeTask task = launch.start(this)) {
            container = task.container();
            supervise(task);
        } catch (InterruptedException _) {
            report(new Outcome.Lost("its node stopped it"));
        } catch (RuntimeFault e) {
            report(new Outcome.Exited(-1, e.getMessage()));
        } catch (Exception | LinkageError e) {
            LOG.log(Level.DEBUG, "The start failed", e);
            report(new Outcome.NotStarted(Objects.toString(e.getMessage(), e.toString()), e instanceof UnfitException));
        } finally {
            container = null;
            changed.run();
        }
    }

    private void supervise(RuntimeTask task) throws InterruptedException {
        Container running = task.container();
        boolean exited = awaitExit(running);
        Outcome result = exited ? outcomeOf(running) : new Outcome.Lost("its node stopped it");
        if (!exited || spec().singleton()) {
            // A network volume must be saved before a dependent deployment or the next attempt starts.
            task.close();
        }
        logs.save(logName(), running);
        report(result);
        awaitRelease();
    }

    /// For a container that has ended. One that lost its fencing lease has not failed.
    private static Outcome outcomeOf(Container ended) {
        if (ended.fault().contains("its fence ended")) {
            return new Outcome.Lost(ended.fault());
        }
        return new Outcome.Exited(ended.exitCode(), ended.fault());
    }

    /// @return false if it was released first
    private synchronized boolean awaitExit(Container running) throws InterruptedException {
        while (running.state() != Container.State.ENDED) {
            if (released || running.state() == Container.State.REMOVED) {
                return false;
            }
            wait(POLL_MILLIS);
        }
        return true;
    }

    private synchronized void awaitRelease() throws InterruptedException {
        while (!released) {
            wait();
        }
    }

    private void report(Outcome result) {
        if (outcome instanceof Outcome.Pending) {
            outcome = result;
            changed.run();
        }
    }

    /// Stops the container if it runs, and removes it. This does not block.
    synchronized void release() {
        released = true;
        if (interruptible) {
            thread.interrupt();
        }
        notifyAll();
    }

    /// Waits until a released container is gone, and kills it at the deadline.
    ///
    /// @param deadline by [System#nanoTime]
    void join(long deadline) throws InterruptedException {
        if (!thread.join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())))) {
            kill();
            thread.join();
        }
    }

    void kill() {
        container()
                .map(Container::pid)
                .filter(pid -> pid > 0)
                .flatMap(ProcessHandle::of)
                .ifPresent(ProcessHandle::destroyForcibly);
    }

    synchronized boolean isReleased() {
        return released;
    }

    boolean isGone() {
        return !thread.isAlive();
    }

    long id() {
        return id;
    }

    Outcome outcome() {
        return outcome;
    }

    Deployment spec() {
        return document.deployment();
    }

    String logName() {
        return JobLogs.name(spec(), id);
    }

    Optional<Container> container() {
        return Optional.ofNullable(container);
    }

    @Override
    public String deployment() {
        return spec().instance();
    }

    @Override
    public int replica() {
        return slot;
    }

    @Override
    public String document() {
        return document.text();
    }

    @Override
    public Map<String, String> options() {
        return spec().driver().options();
    }

    @Override
    public <T> T interruptibly(Callable<T> step) throws Exception {
        synchronized (this) {
            if (released) {
                throw new InterruptedException();
            }
            interruptible = true;
        }
        try {
            return step.call();
        } finally {
            synchronized (this) {
                interruptible = false;
                // The interrupt was meant for this step alone.
                Thread.interrupted();
            }
        }
    }

    @Override
    public synchronized void statusChanged() {
        notifyAll();
    }

    /// The attempt is lost, and a new one takes its place.
    @Override
    public void restart() {
        release();
    }
}
