package network.mycelium.capsules.core.job;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Runs the tasks of one submitter's jobs in slots that it requests and reuses. Not thread-safe.
///
/// A job's place in line is the time of its last turn, minus a minute for each point of priority. Waiting therefore
/// outweighs any priority, and jobs of equal priority take turns. Events for unknown slots and attempts are ignored.
public final class Scheduler {
    /// A slot starts no task after this age.
    public static final Duration SLOT_REUSE = Duration.ofMinutes(5);

    /// How often the caller runs [#tick] while the scheduler is not idle.
    public static final Duration TICK = Duration.ofMillis(500);

    private static final long MILLIS_PER_PRIORITY = 60_000;

    /// Only this many jobs at the head of the line request capacity, so a decision does not depend on its length.
    private static final int LOOKAHEAD = 16;

    private static final int REQUESTS_PER_JOB = 4;

    /// Limits how far a fast runner gets ahead of those that verify it.
    private static final int MAX_WAITING_RESULTS = 16;

    private final PeerId self;
    private final InstantSource clock;
    private final SlotPool slots;
    private final Verification verification;
    private final Map<Cid, JobRun> jobs = new LinkedHashMap<>();

    /// The jobs that have a task which needs a runner.
    private final NavigableSet<JobRun> line =
            new TreeSet<>(Comparator.<JobRun>comparingLong(job -> job.rank).thenComparingLong(job -> job.sequence));

    private Runners runners = Runners.NONE;
    private long sequence;

    public Scheduler(PeerId self, InstantSource clock, SchedulerPorts ports) {
        this.self = self;
        this.clock = clock;
        slots = new SlotPool(ports);
        verification = new Verification(self, ports, slots, () -> runners);
    }

    /// Replaces the members that can get new attempts. The next event or tick uses them.
    public void runners(Runners current) {
        runners = current;
    }

    /// Queues the tasks of a job. The job stays until it is [removed][#remove].
    public void add(JobSpec spec, List<TaskSpec> tasks) {
        var job = new JobRun(spec, tasks, runners.all(spec.shape(), self));
        jobs.put(spec.id(), job);
        moveToEnd(job);
        changed(job);
    }

    /// Forgets a job, and closes its attempts.
    public void remove(Cid id) {
        JobRun job = jobs.remove(id);
        if (job != null) {
            line.remove(job);
            job.open.forEach(task -> verification.closeAll(task, clock.millis()));
            dispatchAfterTask();
        }
    }

    /// @param grant the ID of the market request; empty for a local slot
    public void granted(long slot, PeerId provider, Optional<String> grant) {
        slots.find(slot).ifPresent(found -> slots.granted(found, provider, grant, clock.millis()));
        dispatch();
    }

    /// The request for a slot can never be granted. Members that no longer share enough are not excluded: as after a
    /// pause, their owners may share again. The caller therefore updates the [#runners] first.
    public void denied(long id, String reason) {
        slots.find(id).ifPresent(slot -> {
            slots.release(slot);
            Set<PeerId> unable = new HashSet<>(Set.of(self));
            if (slot.placement instanceof Placement.Shared(Set<PeerId> members)) {
                unable = runners.sharing(slot.shape);
                unable.retainAll(members);
            }
            for (JobRun job : List.copyOf(line)) {
                if (job.spec.shape().equals(slot.shape)) {
                    if (job.excluded.addAll(unable)) {
                        job.lastError = reason;
                    }
                    advance(job);
                }
            }
        });
        dispatch();
    }

    /// The grant of a slot has ended. That is no fault of its runner.
    public void revoked(long id) {
        slots.find(id).ifPresent(slot -> {
            slots.release(slot);
            Attempt attempt = slot.user;
            if (attempt != null) {
                verification.preempted(attempt, clock.millis());
                queue(attempt.task.job);
            }
        });
        dispatch();
    }

    /// A member will not return. Its attempts end, and no job waits for it any longer.
    ///
    /// @param reason a sentence
    public void dismiss(PeerId member, String reason) {
        slots.releaseIdle(slot -> member.equals(slot.provider));
        for (JobRun job : jobs.values()) {
            verification.dismiss(job, member, reason, clock.millis());
            advance(job);
        }
        dispatch();
    }

    public void committed(long attempt, Commitment commitment) {
        with(attempt, found -> verification.committed(found, commitment, clock.millis()));
    }

    /// @param vote from a valid capsule that the attempt's runner signed for the attempt's task
    public void revealed(long attempt, Vote vote, byte[] salt) {
        with(attempt, found -> verification.revealed(found, vote, salt, clock.millis()));
    }

    public void collected(long attempt) {
        with(attempt, found -> verification.collected(found.task, clock.millis()));
    }

    /// @param reason a sentence
    public void failed(long attempt, FailureKind kind, String reason) {
        with(attempt, found -> verification.failed(found, kind, reason, clock.millis()));
    }

    private void with(long id, Consumer<Attempt> event) {
        verification.find(id).ifPresent(attempt -> {
            event.accept(attempt);
            changed(attempt.task.job);
        });
    }

    /// Applies timeouts, pauses and changes of the members, and releases unused slots.
    public void tick() {
        long now = clock.millis();
        for (Attempt attempt : verification.all()) {
            if (now >= attempt.dueAt) {
                failed(attempt.id, FailureKind.TRANSIENT, "It sent no result in time.");
            }
        }
        jobs.values().forEach(this::advance);
        dispatch();
        slots.releaseUnused(now);
    }

    /// Whether it has neither a job nor a slot.
    public boolean isIdle() {
        return jobs.isEmpty() && slots.isEmpty();
    }

    /// Whether a job waits for members, as opposed to their capacity.
    public boolean lacksMembers(Cid id) {
        JobRun job = jobs.get(id);
        return job != null
                && job.open.stream().anyMatch(task -> task.needsRunner() && !task.hasCandidate(runners, self));
    }

    private void advance(JobRun job) {
        List.copyOf(job.open).forEach(task -> verification.advance(task, clock.millis()));
        queue(job);
    }

    private void changed(JobRun job) {
        queue(job);
        dispatchAfterTask();
    }

    /// A long line has its requests open already, and the next tick renews them.
    private void dispatchAfterTask() {
        if (line.size() <= LOOKAHEAD) {
            dispatch();
        } else {
            assign(slots::hasIdle);
        }
    }

    private void queue(JobRun job) {
        // A task that fails before its start opens the next one, which may be as hopeless.
        while (!job.open.isEmpty()
                && !job.open.getLast().started
                && job.open.getLast().isHopeless(runners, self)) {
            verification.fail(job.open.getLast(), job.lastError, clock.millis());
        }
        if (job.open.stream().anyMatch(TaskRun::needsRunner)) {
            line.add(job);
        } else {
            line.remove(job);
        }
    }

    private void moveToEnd(JobRun job) {
        job.rank = clock.millis() - job.spec.priority() * MILLIS_PER_PRIORITY;
        job.sequence = sequence++;
    }

    /// Gives idle slots to the first jobs in line, as long as a condition is true.
    ///
    /// @return where the jobs that it passed over need a slot
    private Map<JobRun, Placement> assign(BooleanSupplier condition) {
        long now = clock.millis();
        Map<JobRun, Placement> unserved = new LinkedHashMap<>();
        JobRun job = line.isEmpty() ? null : line.first();
        while (job != null && unserved.size() < LOOKAHEAD && condition.getAsBoolean()) {
            if (serve(job, unserved, now)) {
                JobRun before = line.lower(job);
                unserved.remove(job);
                line.remove(job);
                moveToEnd(job);
                queue(job);
                job = before != null ? line.higher(before) : line.isEmpty() ? null : line.first();
            } else {
                job = line.higher(job);
            }
        }
        return unserved;
    }

    /// Assigns the idle slots, and requests what the first jobs in line still need.
    private void dispatch() {
        long now = clock.millis();
        Map<JobRun, Placement> unserved = assign(() -> true);
        Set<Slot> claimed = new HashSet<>();
        unserved.forEach((waiting, placement) -> {
            // Concurrent requests could be granted by one member, which a verified task can use only once.
            long tasks = waiting.pending.size()
                    + waiting.open.stream().filter(TaskRun::needsRunner).count();
            int count = waiting.spec.verify() > 1 ? 1 : (int) Math.min(REQUESTS_PER_JOB, tasks);
            slots.demand(waiting.spec, placement, count, claimed, now);
        });
    }

    /// Starts one attempt of a job if a slot is idle. Otherwise it notes where the job needs one.
    private boolean serve(JobRun job, Map<JobRun, Placement> unserved, long now) {
        SlotShape shape = job.spec.shape();
        for (TaskRun task : job.open) {
            Placement placement =
                    task.needsRunner() ? task.placement(runners, self, now).orElse(null) : null;
            if (placement == null) {
                continue;
            }
            Optional<Slot> slot = slots.take(idle -> idle.shape.equals(shape)
                    && idle.isIn(placement)
                    && !job.isPaused(idle.provider, now)
                    && (task.started || verification.waitingOn(idle.provider) < MAX_WAITING_RESULTS));
            if (slot.isPresent()) {
                verification.start(task, slot.get(), now);
                return true;
            }
            if (!slots.hasIdle(idle -> idle.shape.equals(shape) && idle.isIn(placement))) {
                unserved.putIfAbsent(job, placement);
            }
        }
        if (unserved.containsKey(job) && !job.isRunning()) {
            // Otherwise later jobs of another shape could keep all capacity by reusing their slots. A new slot stays:
            // its capacity was free, and did not suffice for this job.
            boolean needsOwn = unserved.get(job) instanceof Placement.Local;
            slots.releaseIdle(
                    idle -> idle.wasUsed && (!idle.shape.equals(shape) || (needsOwn && self.equals(idle.provider))));
        }
        return false;
    }
}
