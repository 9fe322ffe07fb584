package network.mycelium.containers.provider.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.driver.Specs;
import network.mycelium.containers.provider.driver.StartGuard;
import network.mycelium.containers.provider.driver.StartGuard.Permit;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.provider.job.JobPlanner.Situation;
import network.mycelium.containers.provider.job.JobStore.Stored;
import network.mycelium.containers.runtime.Container;
import network.mycelium.spores.CoordinationException;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;

/// Runs this node's part of one job: it reads the record, lets the [JobPlanner] decide, writes the result, and starts
/// or stops containers. Thread-safe.
final class JobWorker {
    private static final Logger LOG = System.getLogger(JobWorker.class.getName());
    private static final Duration ACTIVE = Duration.ofSeconds(1);
    /// An idle worker notices a change of the wall clock within this time.
    private static final Duration IDLE = Duration.ofSeconds(30);
    /// Beyond a container's own grace period.
    private static final Duration STOP = Duration.ofSeconds(2);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final Host host;
    private final ControlLoop loop;
    private final Map<Long, AttemptTask> tasks = new ConcurrentHashMap<>();
    private final String instance;

    private volatile Wanted wanted;
    private volatile Health health;
    /// The record that the last step left.
    private volatile JobRecord seen = JobRecord.EMPTY;
    /// Guarded by this.
    private boolean started;
    // The remaining fields belong to the loop.
    private Deployment planned;
    private JobPlanner planner;
    private boolean adopted;
    /// Why the last container could not be created; null if it could.
    private Outcome.NotStarted obstacle;
    private int obstacles;
    private long retryNanos;
    private long loggedRun;
    /// This node's copy of the record; null until it is read.
    private JobRecord copy;

    /// The services that all workers of a node share.
    ///
    /// @param nodes gives the number of nodes that a job is placed on
    record Host(
            String node,
            JobStore store,
            TaskLauncher launcher,
            StartGuard guard,
            JobLogs logs,
            RecordCopies copies,
            ToLongFunction<String> nodes) {}

    /// @param text as it was directed
    record Wanted(String text, Document document) {
        Deployment spec() {
            return document.deployment();
        }
    }

    JobWorker(Host host, Wanted wanted) {
        this.host = host;
        this.wanted = wanted;
        this.instance = wanted.spec().instance();
        this.health = new Health(State.STARTING, "", wanted.text());
        this.loop = ControlLoop.adaptive("job-" + instance, ACTIVE, this::pass);
    }

    /// @param changed has the same uid
    void want(Wanted changed) {
        wanted = changed;
        wake();
    }

    /// Only the first call has an effect.
    synchronized void start() {
        if (!started) {
            started = true;
            loop.start();
        }
    }

    void wake() {
        loop.wake();
    }

    Deployment spec() {
        return wanted.spec();
    }

    JobRecord seen() {
        return seen;
    }

    Health health() {
        return health;
    }

    Collection<AttemptTask> tasks() {
        return tasks.values();
    }

    private Duration pass() throws IOException, InterruptedException {
        Wanted now = wanted;
        try {
            adopt();
            return step(now);
        } catch (CoordinationException e) {
            health = new Health(State.STARTING, JobStore.problem(e), now.text());
        } catch (UnfitException e) {
            health = new Health(State.UNFIT, e.getMessage(), now.text());
        } catch (IllegalArgumentException e) {
            health = new Health(State.FAILED, e.getMessage(), now.text());
            return IDLE;
        }
        return ACTIVE;
    }

    /// Takes over the containers that outlived the node's process, also those that exited meanwhile.
    private void adopt() throws UnfitException, InterruptedException {
        if (adopted) {
            return;
        }
        for (Container container : host.launcher().found(instance)) {
            Document document = Document.parse(container.labels().get(Specs.DOCUMENT));
            if (AttemptTask.isAttemptOf(document.deployment(), spec())) {
                var task = new AttemptTask(document, 1, host.logs(), this::wake);
                tasks.put(task.id(), task);
                task.adopt(container, host.launcher());
            }
        }
        adopted = true;
    }

    private Duration step(Wanted now) throws CoordinationException, IOException {
        Deployment spec = now.spec();
        if (planned == null
                || planned.revision() != spec.revision()
                || !planned.job().equals(spec.job())) {
            planner = new JobPlanner(host.node(), spec.revision(), spec.job().orElseThrow());
            planned = spec;
            obstacle = null;
            obstacles = 0;
        }
        Permit permit = host.guard().permit(spec);
        Stored stored = host.store().read(spec);
        if (restored(spec, stored)) {
            return Duration.ofMillis(20);
        }
        Map<Long, Outcome> local = outcomes();
        int slots = Math.min(permit.replicas(), spec.replicas());
        JobRecord next = planner.step(
                stored.job(), new Situation(Instant.now(), System.nanoTime(), local, slots, share(spec, local)));
        if (!next.equals(stored.job()) && !host.store().replace(spec, stored, next)) {
            return Duration.ofMillis(20);
        }
        seen = next;
        if (copy.isBehind(next)) {
            host.copies().write(spec, next);
        }
        copy = next;
        Duration pause = apply(now, stored.job(), next, local);
        health = judge(now, next, permit);
        return health.state() == State.STARTING && pause.compareTo(ACTIVE) > 0 ? ACTIVE : pause;
    }

    /// @return whether the store had lost what this node knows
    private boolean restored(Deployment spec, Stored stored) throws CoordinationException {
        if (copy == null) {
            copy = host.copies().read(spec);
        }
        // Each may have what the other lacks. The store then wins, or two nodes would overwrite each other for ever.
        boolean isLost = stored.job().isBehind(copy) && !copy.isBehind(stored.job());
        if (isLost && host.store().replace(spec, stored, copy)) {
            LOG.log(Level.WARNING, "The record of {0} was deleted or set back. This node has restored it.", instance);
        }
        return isLost;
    }

    private Map<Long, Outcome> outcomes() {
        return tasks.values().stream().collect(Collectors.toMap(AttemptTask::id, AttemptTask::outcome));
    }

    private int share(Deployment spec, Map<Long, Outcome> local) {
        if (local.values().stream().anyMatch(Outcome.NotStarted.class::isInstance)
                || (obstacle != null && retryNanos - System.nanoTime() > 0)) {
            return 0;
        }
        int share = (int) Math.ceilDiv(spec.replicas(), Math.max(1, host.nodes().applyAsLong(instance)));
        int perNode = spec.replication().perNode();
        return perNode == 0 ? share : Math.min(share, perNode);
    }

    /// @return the time until the next step
    private Duration apply(Wanted now, JobRecord before, JobRecord next, Map<Long, Outcome> local) throws IOException {
        List<Attempt> running = next.active().map(JobRun::running).orElse(List.of());
        for (AttemptTask task : List.copyOf(tasks.values())) {
            if (running.stream().noneMatch(attempt -> attempt.id() == task.id())) {
                if (!task.isReleased()) {
                    learn(local.get(task.id()));
                    task.release();
                }
                if (task.isGone()) {
                    tasks.remove(task.id());
                }
            } else if (task.container().isPresent() && obstacle != null && retryNanos - System.nanoTime() <= 0) {
                obstacle = null;
            }
        }
        if (next.attempts() > before.attempts()) {
            launch(now.document(), next.active().orElseThrow(), running.getLast());
            return Duration.ZERO;
        }
        if (next.active().isPresent() || !tasks.isEmpty()) {
            return ACTIVE;
        }
        obstacle = null;
        deleteOldLogs(now.spec(), next);
        Instant time = Instant.now();
        return planner.nextDue(next, time)
                .map(due -> Duration.between(time, due))
                .map(left -> left.isNegative() ? ACTIVE : left)
                .filter(left -> left.compareTo(IDLE) < 0)
                .orElse(IDLE);
    }

    private void learn(Outcome outcome) {
        if (outcome instanceof Outcome.NotStarted failure) {
            if (!failure.equals(obstacle)) {
                LOG.log(Level.WARNING, "{0} cannot start on this node: {1}", instance, failure.reason());
            }
            obstacle = failure;
            retryNanos = System.nanoTime() + BACKOFF.delay(obstacles++).toNanos();
        } else if (outcome instanceof Outcome.Exited) {
            obstacle = null;
            obstacles = 0;
        }
    }

    private void launch(Document job, JobRun run, Attempt attempt) {
        // They still have the capacity and the volumes that the new one needs.
        List<AttemptTask> ending =
                tasks.values().stream().filter(AttemptTask::isReleased).toList();
        var task = new AttemptTask(AttemptTask.document(job, run, attempt), attempt.slot(), host.logs(), this::wake);
        tasks.put(task.id(), task);
        task.start(context -> {
            for (AttemptTask earlier : ending) {
                earlier.join(System.nanoTime() + grace(earlier.spec()).toNanos());
            }
            return host.launcher().start(context.spec(), context);
        });
    }

    private static Duration grace(Deployment spec) {
        return STOP.plusSeconds(spec.program().stopSeconds());
    }

    private void deleteOldLogs(Deployment spec, JobRecord stored) throws IOException {
        if (loggedRun != stored.nextNumber()) {
            loggedRun = stored.nextNumber();
            Set<String> listed = stored.runs().stream()
                    .flatMap(run -> run.attempts().stream())
                    .map(attempt -> JobLogs.name(spec, attempt.id()))
                    .collect(Collectors.toSet());
            host.logs().delete(name -> name.startsWith(instance + "_") && !listed.contains(name));
        }
    }

    private Health judge(Wanted now, JobRecord stored, Permit permit) {
        boolean isBusy =
                tasks.values().stream().anyMatch(task -> task.container().isPresent());
        if (!isBusy && obstacle != null) {
            return new Health(obstacle.unfit() ? State.UNFIT : State.STARTING, obstacle.reason(), now.text());
        }
        Optional<JobRun> last =
                stored.last().filter(run -> run.revision() == now.spec().revision());
        boolean isOver = last.filter(run -> !run.isRunning()).isPresent()
                && !stored.requested()
                && stored.schedule().isEmpty();
        if (!isBusy && !isOver && permit.replicas() == 0) {
            return new Health(State.STARTING, permit.reason(), now.text());
        }
        return last.filter(run -> run.status() == JobRun.Status.FAILED)
                .map(run -> new Health(
                        State.FAILED, "its run %d failed: %s".formatted(run.number(), run.reason()), now.text()))
                .orElse(new Health(State.HEALTHY, "", now.text()));
    }

    /// Stops its containers and reports their outcomes, so that another node takes over without a timeout.
    void close() throws InterruptedException {
        loop.cancel();
        loop.join();
        tasks.values().forEach(AttemptTask::release);
        long deadline = System.nanoTime() + grace(spec()).toNanos();
        for (AttemptTask task : tasks.values()) {
            task.join(deadline);
        }
        try {
            while (planner != null && !tasks.isEmpty()) {
                Stored stored = host.store().read(spec());
                JobRecord next =
                        planner.step(stored.job(), new Situation(Instant.now(), System.nanoTime(), outcomes(), 0, 0));
                if (next.equals(stored.job()) || host.store().replace(spec(), stored, next)) {
                    break;
                }
            }
        } catch (CoordinationException e) {
            LOG.log(
                    Level.WARNING,
                    "The last attempts of {0} were not recorded, and may repeat: {1}",
                    instance,
                    e.getMessage());
        }
    }

    /// Kills the containers of a worker that is closing.
    void kill() {
        tasks.values().forEach(AttemptTask::kill);
    }
}
