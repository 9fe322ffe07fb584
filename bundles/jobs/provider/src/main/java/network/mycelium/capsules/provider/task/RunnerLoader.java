package network.mycelium.capsules.provider.task;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.mycelium.capsules.core.job.FailureKind;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Lease;

/// Finds the [JobRunner] of a kind, and loads the component of a built-in kind if necessary. Thread-safe.
public final class RunnerLoader implements AutoCloseable {
    /// Longer than a Wasm worker stays warm.
    static final Duration LINGER = Duration.ofMinutes(2);

    private static final System.Logger LOG = System.getLogger(RunnerLoader.class.getName());
    private static final Map<String, String> COMPONENTS = Map.of(Program.WASM, "wasm", Program.IMAGE, "containers");
    private static final Duration REGISTRATION = Duration.ofSeconds(30);

    private final ComponentManager components;
    private final InstantSource clock;
    private final Supplier<List<JobRunner>> runners;
    private final Runnable used;

    /// Guarded by this, as are the following fields.
    private final Map<String, CompletableFuture<Lease>> leases = new HashMap<>();

    private int users;
    private Instant unusedSince = Instant.MIN;

    /// Keeps a runner loaded until it is closed.
    public final class Use implements AutoCloseable {
        public final JobRunner runner;

        private Use(JobRunner runner) {
            this.runner = runner;
        }

        @Override
        public void close() {
            leave();
        }
    }

    /// @param used called when a later [#sweep] has something to release
    public RunnerLoader(
            ComponentManager components, InstantSource clock, Supplier<List<JobRunner>> runners, Runnable used) {
        this.components = components;
        this.clock = clock;
        this.runners = runners;
        this.used = used;
    }

    public Use use(String kind) throws TaskFailure, InterruptedException {
        boolean found = false;
        synchronized (this) {
            users++;
        }
        try {
            var use = new Use(leased(kind));
            found = true;
            return use;
        } finally {
            if (!found) {
                leave();
            }
        }
    }

    /// A runner that is present may be about to go: it lingers, or has another holder.
    private JobRunner leased(String kind) throws TaskFailure, InterruptedException {
        Optional<JobRunner> present = find(kind);
        if (present.isPresent() && !needsLease(kind)) {
            return present.get();
        }
        try {
            return load(kind);
        } catch (TaskFailure e) {
            // Another component may provide this kind.
            JobRunner other = find(kind).orElseThrow(() -> e);
            LOG.log(Level.WARNING, "The runner of {0} may be unloaded during a task: {1}", kind, e.getMessage());
            return other;
        }
    }

    private synchronized boolean needsLease(String kind) {
        return COMPONENTS.containsKey(kind)
                && !(leases.containsKey(kind) && leases.get(kind).isDone());
    }

    private void leave() {
        synchronized (this) {
            users--;
            unusedSince = clock.instant();
        }
        used.run();
    }

    private Optional<JobRunner> find(String kind) {
        return runners.get().stream()
                .filter(runner -> runner.kind().equals(kind))
                .findFirst();
    }

    private JobRunner load(String kind) throws TaskFailure, InterruptedException {
        String component = COMPONENTS.get(kind);
        if (component == null) {
            // A submitter must not choose which component a member loads.
            throw new TaskFailure(
                    FailureKind.DECLINED, "No loaded component runs programs of the kind \"%s\".".formatted(kind));
        }
        CompletableFuture<Lease> lease;
        synchronized (this) {
            lease = leases.get(kind);
            if (lease == null || lease.isDone()) {
                lease = components.acquireLater(component, "jobs");
                Optional.ofNullable(leases.put(kind, lease)).ifPresent(RunnerLoader::release);
            }
        }
        try {
            lease.get();
        } catch (ExecutionException | CancellationException e) {
            throw new TaskFailure(FailureKind.DECLINED, e.getCause() instanceof Exception cause ? cause : e);
        }
        return awaitRunner(kind)
                .orElseThrow(() -> new TaskFailure(
                        FailureKind.DECLINED,
                        "The component %s provides no runner on this node. See `node health`.".formatted(component)));
    }

    private synchronized Optional<JobRunner> awaitRunner(String kind) throws InterruptedException {
        long end = System.nanoTime() + REGISTRATION.toNanos();
        while (find(kind).isEmpty() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return find(kind);
    }

    public synchronized void runnersChanged() {
        notifyAll();
    }

    /// Gives up the components that no task has used for a while.
    ///
    /// @return whether a lease is left
    public synchronized boolean sweep() {
        if (users == 0 && unusedSince.isBefore(clock.instant().minus(LINGER))) {
            close();
        }
        return !leases.isEmpty();
    }

    private static void release(CompletableFuture<Lease> lease) {
        if (!lease.cancel(false) && lease.state() == Future.State.SUCCESS) {
            lease.resultNow().close();
        }
    }

    @Override
    public synchronized void close() {
        leases.values().forEach(RunnerLoader::release);
        leases.clear();
    }
}
