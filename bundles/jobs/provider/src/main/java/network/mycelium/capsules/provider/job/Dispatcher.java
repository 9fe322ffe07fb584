package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.job.Commitment;
import network.mycelium.capsules.core.job.Conduct;
import network.mycelium.capsules.core.job.FailureKind;
import network.mycelium.capsules.core.job.JobSpec;
import network.mycelium.capsules.core.job.Placement;
import network.mycelium.capsules.core.job.Runners;
import network.mycelium.capsules.core.job.Scheduler;
import network.mycelium.capsules.core.job.SchedulerPorts;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.job.Vote;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.Execution;
import network.mycelium.capsules.provider.task.Guests;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.OutputSink;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.TaskExecutor;
import network.mycelium.capsules.provider.task.TaskFailure;
import network.mycelium.capsules.provider.task.TaskOrder;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.StorageFullException;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.trust.Trust;

/// Runs the [Scheduler] under one lock, and carries out its effects on threads. Thread-safe.
final class Dispatcher implements AutoCloseable {
    private static final Duration FULL_DISK_RETRY = Duration.ofSeconds(5);

    private final JobMembers members;
    private final ContentStore content;
    private final Supplier<Optional<Trust>> trust;
    private final RunnerDirectory directory;
    private final TaskExecutor executor;
    private final RemoteExecution.Starter remote;
    private final Workers workers;
    private final SlotBroker broker;
    private final ControlLoop ticker = ControlLoop.adaptive("job-scheduler", Scheduler.TICK, this::tick);
    private final ControlLoop offerReader = ControlLoop.adaptive("job-offers", Scheduler.TICK, this::readOffers);
    private final Counter failedAttempts;
    private final Labelled<Counter> reports;

    /// Guarded by this, as are the maps.
    private final Scheduler scheduler;

    private final Map<Cid, Scheduled> jobs = new HashMap<>();
    private final Map<Long, AttemptThread> attempts = new HashMap<>();
    /// The other members that jobs count on. A revocation removes a member's name from the network.
    private final Map<PeerId, String> names = new HashMap<>();

    /// @param ended receives each task's final state; it does not block
    private record Scheduled(QueuedJob job, JobPlanner.Plan plan, BiConsumer<TaskSpec, TaskStatus> ended) {}

    Dispatcher(
            JobMembers members,
            ContentStore content,
            Resources resources,
            InstantSource clock,
            Supplier<Optional<Market>> market,
            Supplier<Optional<Trust>> trust,
            RunnerDirectory directory,
            TaskExecutor executor,
            RemoteExecution.Starter remote,
            Workers workers,
            Metrics metrics) {
        this.members = members;
        this.content = content;
        this.trust = trust;
        this.directory = directory;
        this.executor = executor;
        this.remote = remote;
        this.workers = workers;
        var effects = new Effects();
        scheduler = new Scheduler(members.self(), clock, effects);
        broker = new SlotBroker(members, resources, market, effects);
        failedAttempts =
                metrics.counter("mycelium_jobs_failed_attempts_total", "Attempts that ended without a result.");
        reports = metrics.counter(
                "mycelium_jobs_runner_reports_total", "Findings about runners of verified tasks.", "conduct");
    }

    void start() {
        ticker.start();
        offerReader.start();
        broker.refresh();
    }

    void add(QueuedJob job, JobPlanner.Plan plan, List<TaskSpec> tasks, BiConsumer<TaskSpec, TaskStatus> ended) {
        directory.refreshOffers();
        Runners runners = directory.runners();
        var spec = new JobSpec(
                job.id(),
                job.shape(),
                job.body.verify(),
                job.body.priority(),
                Actions.isWasm(job.body.action()),
                Guests.permitted(job.body));
        synchronized (this) {
            jobs.put(job.id(), new Scheduled(job, plan, ended));
            use(runners);
            scheduler.add(spec, tasks);
        }
        ticker.wakeAfter(Scheduler.TICK);
        offerReader.wakeAfter(Scheduler.TICK);
    }

    synchronized void remove(Cid job) {
        scheduler.remove(job);
        jobs.remove(job);
    }

    /// Why a job's tasks get no capacity; empty if that is unknown.
    synchronized String shortage(QueuedJob job) {
        if (!jobs.containsKey(job.id())) {
            return "";
        }
        return scheduler.lacksMembers(job.id())
                ? "Too few members can run it now. See `job runners`."
                : broker.reason(job.shape()).orElse("");
    }

    /// Follows a change of the members or of the market service.
    void wake() {
        ticker.wake();
    }

    private Duration tick() {
        broker.refresh();
        if (isIdle()) {
            return ControlLoop.UNTIL_WOKEN;
        }
        Runners runners = directory.runners();
        dismissRevoked();
        synchronized (this) {
            use(runners);
            scheduler.tick();
        }
        return Scheduler.TICK;
    }

    private void use(Runners runners) {
        runners.shared().keySet().forEach(this::remember);
        scheduler.runners(runners);
    }

    private void remember(PeerId runner) {
        if (!runner.equals(members.self())) {
            names.computeIfAbsent(runner, members::name);
        }
    }

    private synchronized void dismissRevoked() {
        for (PeerId runner : names.keySet().stream().filter(members::isCutOff).toList()) {
            String who = members.isRevoked(runner) ? names.get(runner) : "this node";
            tell(scheduler -> scheduler.dismiss(runner, "The membership of %s is revoked.".formatted(who)));
            names.remove(runner);
        }
    }

    private synchronized boolean isIdle() {
        return scheduler.isIdle();
    }

    /// Has a thread of its own, because a broker that has failed blocks the call.
    private Duration readOffers() {
        if (isIdle()) {
            return ControlLoop.UNTIL_WOKEN;
        }
        directory.refreshOffers();
        return Scheduler.TICK;
    }

    private synchronized void tell(Consumer<Scheduler> event) {
        if (!workers.isClosed()) {
            event.accept(scheduler);
        }
    }

    @Override
    public void close() {
        ticker.close();
        offerReader.cancel();
        try {
            ticker.join();
            offerReader.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        broker.close();
    }

    /// The submitter's side of one attempt. It follows the scheduler's commands, and is interrupted to close.
    private final class AttemptThread implements Runnable {
        final SchedulerPorts.Assignment assignment;
        final Scheduled scheduled;
        final CountDownLatch reveal = new CountDownLatch(1);
        final CompletableFuture<Outcome> accepted = new CompletableFuture<>();
        Thread thread;

        AttemptThread(SchedulerPorts.Assignment assignment, Scheduled scheduled) {
            this.assignment = assignment;
            this.scheduled = scheduled;
        }

        @Override
        public void run() {
            long id = assignment.attempt();
            try (Execution execution = execute()) {
                Commitment commitment = execution.commitment();
                tell(scheduler -> scheduler.committed(id, commitment));
                reveal.await();
                Execution.Reveal revealed = execution.reveal();
                Vote vote = Vote.of(revealed.result(), revealed.hostDependent());
                tell(scheduler -> scheduler.revealed(id, vote, revealed.salt().toByteArray()));
                download(accepted.get());
                tell(scheduler -> scheduler.collected(id));
            } catch (TaskFailure e) {
                fail(e.kind(), e.getMessage());
            } catch (IOException | ExecutionException | RuntimeException e) {
                fail(FailureKind.TRANSIENT, Texts.sentence(e));
            } catch (InterruptedException _) {
                fail(FailureKind.PREEMPTED, "Its grant ended.");
            }
        }

        private Execution execute() throws TaskFailure, IOException, InterruptedException {
            QueuedJob job = scheduled.job();
            var order = new TaskOrder(
                    job.capsule,
                    assignment.task(),
                    scheduled.plan().parents(),
                    assignment.grant(),
                    assignment.sealed(),
                    TaskOrder.smallItem(content, assignment.task()),
                    Optional.empty());
            boolean live = job.body.verify() == 1 && job.body.each().isEmpty();
            OutputSink sink = live ? job.sink(assignment.attempt()) : OutputSink.NONE;
            return assignment.runner().equals(members.self())
                    ? executor.execute(order, sink)
                    : remote.execute(assignment.runner(), order, job.holding, sink, job::note);
        }

        /// A full disk on this node is no fault of the runner, so the download waits for space.
        private void download(Outcome outcome) throws IOException, InterruptedException {
            QueuedJob job = scheduled.job();
            try {
                while (!tryDownload(job, outcome)) {
                    Thread.sleep(FULL_DISK_RETRY);
                }
            } finally {
                job.waitsFor("");
            }
        }

        private boolean tryDownload(QueuedJob job, Outcome outcome) throws IOException, InterruptedException {
            try {
                Outputs.download(content, job, assignment.task().action(), outcome);
                return true;
            } catch (IOException e) {
                if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                        .noneMatch(StorageFullException.class::isInstance)) {
                    throw e;
                }
                job.waitsFor("This node has no space for the output. " + Texts.sentence(e));
                return false;
            }
        }

        /// The scheduler ignores this for an attempt that it has closed.
        private void fail(FailureKind kind, String reason) {
            // A revocation shows first as a broken connection.
            dismissRevoked();
            tell(scheduler -> {
                if (attempts.containsKey(assignment.attempt())) {
                    failedAttempts.add();
                    scheduler.failed(assignment.attempt(), kind, reason);
                }
            });
        }
    }

    private final class Effects implements SchedulerPorts, SlotBroker.Listener {
        @Override
        public void request(long slot, JobSpec job, Placement placement) {
            broker.request(slot, job, placement, jobs.get(job.id()).plan().data());
        }

        @Override
        public void release(long slot) {
            broker.release(slot);
        }

        @Override
        public void start(Assignment assignment) {
            var attempt = new AttemptThread(assignment, jobs.get(assignment.job()));
            attempts.put(assignment.attempt(), attempt);
            remember(assignment.runner());
            attempt.scheduled.job().started(assignment.task().name(), assignment.runner());
            attempt.thread = workers.start("job-attempt", attempt);
        }

        @Override
        public void reveal(long attempt) {
            attempts.get(attempt).reveal.countDown();
        }

        @Override
        public void collect(long attempt, Outcome outcome) {
            attempts.get(attempt).accepted.complete(outcome);
        }

        @Override
        public void close(long id) {
            AttemptThread attempt = attempts.remove(id);
            attempt.scheduled.job().stopped(attempt.assignment.task().name(), attempt.assignment.runner());
            if (!attempt.thread.equals(Thread.currentThread())) {
                attempt.thread.interrupt();
            }
        }

        @Override
        public void ended(Cid job, TaskSpec task, TaskStatus status) {
            jobs.get(job).ended().accept(task, status);
        }

        @Override
        public void report(PeerId runner, Conduct conduct, String evidence) {
            reports.with(conduct.name().toLowerCase(Locale.ROOT)).add();
            trust.get()
                    .ifPresent(current ->
                            workers.start("job-report", () -> TrustReports.send(current, runner, conduct, evidence)));
        }

        @Override
        public void note(Cid job, String text) {
            jobs.get(job).job().note(text);
        }

        @Override
        public String name(PeerId member) {
            return members.isRevoked(member) && names.containsKey(member) ? names.get(member) : members.name(member);
        }

        @Override
        public void granted(long slot, PeerId provider, Optional<String> grant) {
            tell(scheduler -> scheduler.granted(slot, provider, grant));
        }

        @Override
        public void denied(long slot, String reason) {
            directory.readOffers();
            Runners runners = directory.runners();
            tell(scheduler -> {
                use(runners);
                scheduler.denied(slot, reason);
            });
        }

        @Override
        public void revoked(long slot) {
            dismissRevoked();
            tell(scheduler -> scheduler.revoked(slot));
        }
    }
}
