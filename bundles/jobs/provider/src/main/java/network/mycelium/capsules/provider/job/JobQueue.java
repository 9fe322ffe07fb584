package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.Jobs;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.StorageException;

/// The jobs of this node. Each open job has a thread that waits for its dependencies, plans its tasks, and ends it.
/// Thread-safe.
final class JobQueue implements Jobs {
    static final int MAX_OPEN_JOBS = 10_000;

    /// Limits the memory of the jobs with many tasks. Further ones wait before they list their tasks.
    private static final int MAX_PLANNED_TASKS = 50_000;

    private static final String DEADLINE_PASSED = "The deadline passed before the job ended.";

    /// After a start, the members and their offers are unknown at first, and this node would run every task itself.
    private static final Duration REJOIN = Duration.ofSeconds(5);

    private static final Logger LOG = System.getLogger(JobQueue.class.getName());

    private final JobMembers members;
    private final Capsules capsules;
    private final InstantSource clock;
    private final ContentPins pins;
    private final Admission admission;
    private final JobPlanner planner;
    private final ResultCache cache;
    private final Dispatcher dispatcher;
    private final Workers workers;
    private final JobStore store;
    private final Labelled<Counter> endedJobs;
    private final Histogram durations;
    private final Semaphore plannedTasks = new Semaphore(MAX_PLANNED_TASKS, true);

    private final Map<QueuedJob, Thread> drivers = new ConcurrentHashMap<>();

    /// The parts that a queue drives.
    record Parts(
            ContentPins pins,
            Admission admission,
            JobPlanner planner,
            ResultCache cache,
            Dispatcher dispatcher,
            JobStore store) {}

    JobQueue(
            JobMembers members, Capsules capsules, InstantSource clock, Parts parts, Workers workers, Metrics metrics) {
        this.members = members;
        this.capsules = capsules;
        this.clock = clock;
        this.workers = workers;
        pins = parts.pins();
        admission = parts.admission();
        planner = parts.planner();
        cache = parts.cache();
        dispatcher = parts.dispatcher();
        store = parts.store();
        metrics.gauge("mycelium_jobs_open", "Jobs of this node that wait or run.", this::openJobs);
        endedJobs = metrics.counter("mycelium_jobs_ended_total", "Jobs of this node that ended, by state.", "state");
        durations = metrics.histogram(
                "mycelium_jobs_duration_seconds",
                "Time from the submission of a job to its end.",
                0.01,
                0.1,
                1,
                10,
                60,
                600,
                3600);
    }

    /// Resumes the open jobs of the store.
    void resume() {
        boolean inNetwork = members.identity().network().isPresent();
        store.all().stream()
                .filter(QueuedJob::isOpen)
                .forEach(job -> startDriver(job, inNetwork ? REJOIN : Duration.ZERO));
    }

    QueuedJob get(Cid id) throws JobException {
        return store.stored(id).orElseThrow(() -> unknown(id));
    }

    private JobException unknown(Cid id) {
        return new JobException(capsules.find(id)
                .flatMap(capsule -> capsule.body(ResultBody.class))
                .map(result -> "%s is a result. Give the ID of its job, %s."
                        .formatted(Capsules.brief(id), Capsules.brief(result.job())))
                .orElse("This node has no job %s. See `job list`.".formatted(Capsules.brief(id))));
    }

    int openJobs() {
        return drivers.size();
    }

    @Override
    public JobStatus submit(JobRequest request) throws JobException, InterruptedException {
        if (openJobs() >= MAX_OPEN_JOBS || workers.isClosed()) {
            throw new JobException(
                    workers.isClosed()
                            ? "The component jobs has stopped."
                            : "This node has %d open jobs, which is the limit.".formatted(MAX_OPEN_JOBS));
        }
        for (Cid dependency : request.body().dependencies().values()) {
            requireUsable(get(dependency));
        }
        ContentPins.Holding holding = pins.holding();
        boolean queued = false;
        try {
            Admission.Admitted admitted = admission.admit(request, holding);
            Capsule capsule = capsules.sign(admitted.body(), List.of());
            var job = new QueuedJob(capsule, request.cache(), request.grant(), admitted.architectures(), holding);
            store.log.append(job.submission(), () -> store.put(job));
            QueuedJob first = get(job.id());
            queued = first.equals(job);
            if (queued) {
                startDriver(job, Duration.ZERO);
            }
            return status(first);
        } catch (CapsuleException | StorageException e) {
            throw new JobException("The job was not accepted. " + Texts.sentence(e), e);
        } finally {
            if (!queued) {
                holding.close();
            }
        }
    }

    private static void requireUsable(QueuedJob dependency) throws JobException {
        Optional<JobEnd> failure = dependency.ending().filter(end -> end.state() != JobState.SUCCEEDED);
        if (failure.isPresent()) {
            throw new JobException("The input is the output of job %s, which %s."
                    .formatted(
                            Capsules.brief(dependency.id()), failure.get().cancelled() ? "was cancelled" : "failed"));
        }
    }

    private void startDriver(QueuedJob job, Duration delay) {
        // The thread removes its entry, which this call has to insert first.
        drivers.computeIfAbsent(job, _ -> workers.start("job", () -> drive(job, delay)));
    }

    private void drive(QueuedJob job, Duration delay) {
        try {
            job.await(() -> !job.isOpen(), delay);
            end(job, run(job));
        } catch (JobException | IOException | CapsuleException | RuntimeException e) {
            LOG.log(
                    e instanceof RuntimeException ? Level.WARNING : Level.DEBUG,
                    "job " + job.id() + " could not run",
                    e);
            if (!workers.isClosed()) {
                end(job, aborted(job, false, Texts.sentence(e)));
            }
        } catch (InterruptedException e) {
            LOG.log(Level.TRACE, "the job was cancelled, or the queue stops", e);
        } finally {
            Thread.interrupted();
            drivers.remove(job);
            if (!job.keepsContent()) {
                store.release(job);
            } else if (!job.isOpen()) {
                cache.publish(job);
            }
        }
    }

    private JobEnd run(QueuedJob job) throws JobException, IOException, CapsuleException, InterruptedException {
        // A crash can lose a capsule that the queue has.
        if (capsules.find(job.id()).isEmpty()) {
            capsules.add(job.capsule.encoded(), List.of());
        }
        Map<String, QueuedJob> dependencies = awaitDependencies(job);
        int size = job.body.each().isPresent()
                ? planner.items(job.body.each().get()).size()
                : 0;
        job.waitsFor("At most %d tasks can be open, and earlier jobs have too many.".formatted(MAX_PLANNED_TASKS));
        if (size > 0
                && !plannedTasks.tryAcquire(size, TimeUnit.NANOSECONDS.convert(timeLeft(job)), TimeUnit.NANOSECONDS)) {
            throw new JobException(DEADLINE_PASSED);
        }
        try {
            job.waitsFor("");
            return run(job, planner.plan(job, dependencies));
        } finally {
            plannedTasks.release(size);
        }
    }

    private JobEnd run(QueuedJob job, JobPlanner.Plan plan) throws JobException, IOException, InterruptedException {
        List<TaskSpec> tasks = plan.tasks().stream()
                .filter(task -> job.endedTask(task.name()).isEmpty())
                .toList();
        job.planned(plan.tasks().stream().map(TaskSpec::name).toList());
        BiConsumer<TaskSpec, TaskStatus> ended =
                (task, status) -> taskEnded(job, new EndedTask(task.actionId(), status));
        List<TaskSpec> missing = job.cache ? cache.resolve(job, tasks, ended) : tasks;
        if (!missing.isEmpty()) {
            try {
                dispatcher.add(job, plan, missing, ended);
                await(job, job, () -> job.isComplete() || !job.isOpen());
            } finally {
                dispatcher.remove(job.id());
            }
        }
        return planner.conclude(job);
    }

    private Map<String, QueuedJob> awaitDependencies(QueuedJob job) throws JobException, InterruptedException {
        Map<String, QueuedJob> dependencies = new TreeMap<>();
        for (var input : job.body.dependencies().entrySet()) {
            QueuedJob dependency = get(input.getValue());
            job.waitsFor(
                    "It reads the output of job %s, which has not ended.".formatted(Capsules.brief(dependency.id())));
            await(job, dependency, () -> !dependency.isOpen());
            requireUsable(dependency);
            dependencies.put(input.getKey(), dependency);
        }
        return dependencies;
    }

    /// Waits for a change of `watched` until the deadline of `job`.
    private void await(QueuedJob job, QueuedJob watched, BooleanSupplier condition)
            throws JobException, InterruptedException {
        if (!watched.await(condition, timeLeft(job))) {
            throw new JobException(DEADLINE_PASSED);
        }
    }

    private Duration timeLeft(QueuedJob job) {
        return job.body
                .deadline()
                .map(deadline -> Duration.between(clock.instant(), deadline))
                .map(left -> left.isNegative() ? Duration.ZERO : left)
                .orElse(ChronoUnit.FOREVER.getDuration());
    }

    private void taskEnded(QueuedJob job, EndedTask task) {
        // The record precedes that of the job's end, which this change may cause on another thread.
        synchronized (job) {
            if (job.taskEnded(task)) {
                store.log.appendLater(task.toRecord(job.id()));
                cache.remember(job, task);
            }
        }
    }

    private JobEnd aborted(QueuedJob job, boolean cancelled, String reason) {
        return new JobEnd(
                cancelled, clock.instant(), job.status("").tasks(), JobStatus.NOT_RUN, Optional.empty(), reason);
    }

    private boolean end(QueuedJob job, JobEnd how) {
        synchronized (job) {
            if (!job.end(how)) {
                return false;
            }
            store.log.appendLater(how.toRecord(job.id()));
        }
        endedJobs.with(how.state().text()).add();
        durations.record(Duration.between(job.capsule.header().time(), how.time()));
        store.expireLater();
        return true;
    }

    /// Why the tasks of a job that are not running get no capacity; empty if that is unknown.
    String shortage(QueuedJob job) {
        return job.isOpen() ? dispatcher.shortage(job) : "";
    }

    JobStatus status(QueuedJob job) {
        return job.status(shortage(job));
    }

    @Override
    public Optional<JobStatus> find(Cid job) {
        return store.stored(job).map(this::status);
    }

    @Override
    public List<JobStatus> list() {
        return store.all().reversed().stream().map(this::status).toList();
    }

    @Override
    public List<TaskStatus> tasks(Cid job) throws JobException {
        return get(job).tasks();
    }

    @Override
    public JobStatus await(Cid id, Duration timeout) throws JobException, InterruptedException {
        QueuedJob job = get(id);
        job.await(() -> !job.isOpen(), timeout);
        return status(job);
    }

    @Override
    public JobStatus cancel(Cid id) throws JobException {
        QueuedJob job = get(id);
        if (!workers.isClosed() && end(job, aborted(job, true, "It was cancelled."))) {
            Optional.ofNullable(drivers.get(job)).ifPresent(Thread::interrupt);
            store.log.flush();
        }
        return status(job);
    }

    @Override
    public void remove(Cid id) throws JobException {
        store.discard(removable(id));
        store.log.flush();
    }

    QueuedJob removable(Cid id) throws JobException {
        QueuedJob job = get(id);
        if (job.isOpen() || store.needed().contains(id)) {
            throw new JobException("Job %s is open, or an open job reads its output. Cancel that job first."
                    .formatted(Capsules.brief(id)));
        }
        return job;
    }
}
