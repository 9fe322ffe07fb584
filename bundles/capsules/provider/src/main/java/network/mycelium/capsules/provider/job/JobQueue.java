package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.Jobs;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.StorageException;
import network.mycelium.support.loop.ControlLoop;

/// The jobs of this node. Each open job has a thread that waits for its dependencies, plans its tasks, and ends it.
/// Thread-safe.
final class JobQueue implements Jobs, AutoCloseable {
    static final int MAX_OPEN_JOBS = 10_000;

    /// Limits the memory that the history takes.
    private static final int MAX_STORED_TASKS = 50_000;

    private static final Logger LOG = System.getLogger(JobQueue.class.getName());

    final QueueLog log;

    private final JobServices services;
    private final ContentPins pins;
    private final Admission admission;
    private final JobPlanner planner;
    private final ResultCache cache;
    private final Dispatcher dispatcher;
    private final Workers workers;
    private final ControlLoop expiry = ControlLoop.adaptive("job-history", Duration.ofMinutes(1), this::expire);
    private final Labelled<Counter> endedJobs;
    private final Histogram durations;

    /// In the order of submission. Guarded by itself.
    private final Map<Cid, QueuedJob> jobs = new LinkedHashMap<>();

    private final Map<QueuedJob, Thread> drivers = new ConcurrentHashMap<>();

    /// The parts that a queue drives.
    record Parts(ContentPins pins, Admission admission, JobPlanner planner, ResultCache cache, Dispatcher dispatcher) {}

    JobQueue(JobServices services, Parts parts, Workers workers, Metrics metrics) {
        this.services = services;
        this.workers = workers;
        pins = parts.pins();
        admission = parts.admission();
        planner = parts.planner();
        cache = parts.cache();
        dispatcher = parts.dispatcher();
        log = new QueueLog(services, () -> all().stream().flatMap(QueuedJob::records));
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

    /// Restores the queue, removes the pins that a crash left, and resumes the open jobs.
    void start() throws IOException {
        log.replay(this::apply);
        ContentPins.Holding leftovers = pins.recover();
        for (QueuedJob job : all()) {
            if (job.keepsContent()) {
                retain(job);
            }
        }
        workers.start("job-pins", leftovers::close);
        all().stream().filter(QueuedJob::isOpen).forEach(this::startDriver);
        expiry.start();
    }

    private void apply(QueueRecord record) {
        if (record.getType() == QueueRecord.Type.SUBMITTED) {
            Capsule capsule = CapsuleCodec.decode(record.getJob().toByteArray());
            put(new QueuedJob(capsule, record.getCache(), record.getGrant(), pins.holding()));
            return;
        }
        stored(JobWire.cid(record.getJob())).ifPresent(job -> {
            switch (record.getType()) {
                case TASK_ENDED -> job.taskEnded(EndedTask.of(record));
                case ENDED, CANCELLED -> job.end(JobEnd.of(record));
                case REMOVED -> drop(job);
                default -> LOG.log(Level.DEBUG, "a queue record of a later release is ignored");
            }
        });
    }

    private void retain(QueuedJob job) throws IOException {
        List<Cid> content = new ArrayList<>(CapsuleLinks.content(job.body));
        job.ending().flatMap(JobEnd::output).ifPresent(content::add);
        for (EndedTask task : job.endedTasks()) {
            task.status().outcome().map(Actions::content).ifPresent(content::addAll);
            cache.remember(job, task);
        }
        for (Cid cid : content) {
            job.holding.retain(cid);
        }
    }

    private void put(QueuedJob job) {
        synchronized (jobs) {
            jobs.putIfAbsent(job.id(), job);
        }
    }

    private void drop(QueuedJob job) {
        synchronized (jobs) {
            jobs.remove(job.id());
        }
    }

    private List<QueuedJob> all() {
        synchronized (jobs) {
            return List.copyOf(jobs.values());
        }
    }

    Optional<QueuedJob> stored(Cid id) {
        synchronized (jobs) {
            return Optional.ofNullable(jobs.get(id));
        }
    }

    QueuedJob get(Cid id) throws JobException {
        return stored(id)
                .orElseThrow(() ->
                        new JobException("This node has no job %s. See `job list`.".formatted(Capsules.brief(id))));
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
            Capsule capsule = services.capsules().sign(admission.admit(request, holding), List.of());
            var job = new QueuedJob(capsule, request.cache(), request.grant().orElse(""), holding);
            log.append(job.submission(), () -> put(job));
            QueuedJob first = get(job.id());
            queued = first.equals(job);
            if (queued) {
                startDriver(job);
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

    private void startDriver(QueuedJob job) {
        // The thread removes its entry, which this call has to insert first.
        drivers.computeIfAbsent(job, _ -> workers.start("job", () -> drive(job)));
    }

    private void drive(QueuedJob job) {
        try {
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
                release(job);
            } else if (!job.isOpen()) {
                cache.publish(job);
            }
        }
    }

    private JobEnd run(QueuedJob job) throws JobException, IOException, CapsuleException, InterruptedException {
        // A crash can lose a capsule that the queue has.
        services.capsules().add(job.capsule.encoded(), List.of());
        JobPlanner.Plan plan = planner.plan(job, awaitDependencies(job));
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
        Duration left = job.body
                .deadline()
                .map(deadline -> Duration.between(services.clock().instant(), deadline))
                .orElse(ChronoUnit.FOREVER.getDuration());
        if (!watched.await(condition, left.isNegative() ? Duration.ZERO : left)) {
            throw new JobException("The deadline passed before the job ended.");
        }
    }

    private void taskEnded(QueuedJob job, EndedTask task) {
        // The record precedes that of the job's end, which this change may cause on another thread.
        synchronized (job) {
            if (job.taskEnded(task)) {
                log.appendLater(task.toRecord(job.id()));
                cache.remember(job, task);
            }
        }
    }

    private JobEnd aborted(QueuedJob job, boolean cancelled, String reason) {
        return new JobEnd(
                cancelled,
                services.clock().instant(),
                job.status("").tasks(),
                JobStatus.NOT_RUN,
                Optional.empty(),
                reason);
    }

    private boolean end(QueuedJob job, JobEnd how) {
        synchronized (job) {
            if (!job.end(how)) {
                return false;
            }
            log.appendLater(how.toRecord(job.id()));
        }
        endedJobs.with(how.state().text()).add();
        durations.record(Duration.between(job.capsule.header().time(), how.time()));
        expiry.wakeAfter(Duration.ofSeconds(1));
        return true;
    }

    private void release(QueuedJob job) {
        cache.forget(job);
        job.holding.close();
    }

    JobStatus status(QueuedJob job) {
        return job.status(job.isOpen() ? dispatcher.shortage(job) : "");
    }

    @Override
    public Optional<JobStatus> find(Cid job) {
        return stored(job).map(this::status);
    }

    @Override
    public List<JobStatus> list() {
        return all().reversed().stream().map(this::status).toList();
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
            log.flush();
        }
        return status(job);
    }

    @Override
    public void remove(Cid id) throws JobException {
        QueuedJob job = get(id);
        if (job.isOpen() || needed().contains(id)) {
            throw new JobException("Job %s is open, or an open job reads its output. Cancel that job first."
                    .formatted(Capsules.brief(id)));
        }
        discard(job);
        log.flush();
    }

    private Set<Cid> needed() {
        return drivers.keySet().stream()
                .filter(QueuedJob::isOpen)
                .flatMap(job -> job.body.dependencies().values().stream())
                .collect(Collectors.toSet());
    }

    private void discard(QueuedJob job) {
        drop(job);
        log.appendLater(QueueRecord.newBuilder()
                .setType(QueueRecord.Type.REMOVED)
                .setJob(JobWire.bytes(job.id()))
                .build());
        release(job);
    }

    void settingsChanged() {
        expiry.wake();
    }

    /// Removes the jobs beyond the limits of the history, the oldest first.
    private Duration expire() {
        JobSettings settings = services.settings();
        Instant now = services.clock().instant();
        Set<Cid> needed = needed();
        Duration next = ControlLoop.UNTIL_WOKEN;
        int kept = 0;
        long tasks = 0;
        List<QueuedJob> ended = all().stream()
                .filter(job -> !job.isOpen() && !needed.contains(job.id()))
                .sorted(Comparator.comparing(job -> job.ending().orElseThrow().time()))
                .toList();
        for (QueuedJob job : ended.reversed()) {
            JobEnd end = job.ending().orElseThrow();
            Duration left = Duration.between(now, end.time().plus(settings.history()));
            tasks += end.tasks();
            if (++kept > settings.historyJobs() || tasks > MAX_STORED_TASKS || !left.isPositive()) {
                discard(job);
            } else if (left.compareTo(next) < 0) {
                next = left;
            }
        }
        return next;
    }

    /// Open jobs stay in the log. The caller has closed the workers.
    @Override
    public void close() {
        all().forEach(QueuedJob::stop);
        expiry.close();
        try {
            expiry.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        log.close();
    }
}
