package network.mycelium.containers.provider.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.containers.core.Job;
import network.mycelium.support.rate.Backoff;

/// One node's decisions about one job. Each step maps the stored record to the next one, which the caller writes by
/// compare-and-set. The caller then starts the attempts that the step added, and stops those that no longer run.
///
/// Only the schedule uses the wall clock. Heartbeats, backoff and the deadline use the node's monotonic clock. Not
/// thread-safe.
final class JobPlanner {
    static final Duration HEARTBEAT = Duration.ofSeconds(10);
    /// An attempt is lost after at least this time without a heartbeat.
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(30);
    /// A clock that is set back by less repeats no run. A larger change is a correction, as in Vixie cron.
    static final Duration CORRECTION = Duration.ofHours(3);

    private static final int MOST_MARKS = 4;
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(64));

    private final String node;
    private final long revision;
    private final Job job;
    private final Optional<CronSchedule> schedule;
    /// The heartbeat of each running attempt, by ID.
    private final Map<Long, Seen> beats = new HashMap<>();

    private long lastStep;
    /// Since when the active run has been running; null before the first run.
    private Seen began;
    /// Since when the active run has had its present number of failures.
    private Seen failures;

    /// The last mark whose successor was computed, because that is slow.
    private Instant lastMark;
    private Instant afterLastMark;

    /// A value, and since when it is unchanged.
    private record Seen(long value, long nanos) {
        Duration age(long now) {
            return Duration.ofNanos(now - nanos);
        }
    }

    /// What the node knows when it steps.
    ///
    /// @param local the attempts that this node has, by ID
    /// @param slots the highest slot that may run; 0 starts neither a run nor an attempt
    /// @param share the most attempts on this node
    record Situation(Instant now, long nanos, Map<Long, Outcome> local, int slots, int share) {}

    JobPlanner(String node, long revision, Job job) {
        this.node = node;
        this.revision = revision;
        this.job = job;
        this.schedule =
                job.isScheduled() ? Optional.of(new CronSchedule(job.schedule(), job.timeZone())) : Optional.empty();
    }

    /// @param stored just read from the store
    JobRecord step(JobRecord stored, Situation at) {
        if (Duration.ofNanos(at.nanos() - lastStep).compareTo(HEARTBEAT) > 0) {
            // The store was unreachable, so the other nodes may have been unable to write.
            beats.keySet().retainAll(at.local().keySet());
        }
        lastStep = at.nanos();
        if (stored.revision() > revision) {
            return stored;
        }
        JobRecord next = stored.revised(revision, job.isScheduled() ? job.schedule() + " " + job.timeZone() : "");
        if (next.active().isPresent()) {
            next = next.with(advance(next.active().get(), at));
        }
        next = marked(next, at.now());
        if (next.active().isEmpty() && at.slots() > 0) {
            next = begin(next, at.now());
        }
        return next.active().isPresent() ? claim(next, at) : next;
    }

    private JobRun advance(JobRun stored, Situation at) {
        JobRun run = stored;
        beats.keySet().retainAll(stored.running().stream().map(Attempt::id).toList());
        for (Attempt attempt : stored.running()) {
            run = observe(run, attempt, at);
        }
        if (run.revision() != revision) {
            return run.end(JobRun.Status.REPLACED, 1, "revision %d replaced it".formatted(revision), at.now());
        }
        if (run.done().size() >= job.completions()) {
            return run.end(JobRun.Status.SUCCEEDED, 0, "", at.now());
        }
        if (run.failures() > job.retries()) {
            Optional<Attempt> last = run.lastFailure();
            int code = last.map(Attempt::exit).filter(exit -> exit > 0).orElse(1);
            return run.end(JobRun.Status.FAILED, code, last.map(Attempt::reason).orElse("no retry is left"), at.now());
        }
        if (job.deadlineSeconds() > 0 && age(run, at).toSeconds() >= job.deadlineSeconds()) {
            String why = "it exceeded its deadline of %d s".formatted(job.deadlineSeconds());
            return run.end(JobRun.Status.FAILED, 1, why, at.now());
        }
        return run;
    }

    /// The wall clock counts only for the time before this node first saw the run.
    private Duration age(JobRun run, Situation at) {
        if (began == null || began.value() != run.number()) {
            long before =
                    Math.clamp(Duration.between(run.started(), at.now()).toMillis(), 0, job.deadlineSeconds() * 1000);
            began = new Seen(run.number(), at.nanos() - TimeUnit.MILLISECONDS.toNanos(before));
        }
        return began.age(at.nanos());
    }

    private JobRun observe(JobRun run, Attempt attempt, Situation at) {
        Duration quiet = beats.compute(
                        attempt.id(),
                        (_, seen) -> seen != null && seen.value() == attempt.beat()
                                ? seen
                                : new Seen(attempt.beat(), at.nanos()))
                .age(at.nanos());
        if (!attempt.node().equals(node)) {
            return quiet.compareTo(timeout(attempt)) >= 0 ? run.with(attempt.lost("its node is unreachable")) : run;
        }
        return switch (at.local().getOrDefault(attempt.id(), new Outcome.Lost("its node was restarted"))) {
            case Outcome.Pending _ -> quiet.compareTo(HEARTBEAT) >= 0 ? run.with(attempt.beaten()) : run;
            case Outcome.Exited(int code, String reason) ->
                run.with(
                        code == 0
                                ? attempt.ended(Attempt.Status.SUCCEEDED, 0, "")
                                : attempt.ended(Attempt.Status.FAILED, code, reason));
            case Outcome.NotStarted _ -> run.without(attempt);
            case Outcome.Lost(String reason) -> run.with(attempt.lost(reason));
        };
    }

    /// As long as the attempt has run, which is what repeating it would cost.
    private static Duration timeout(Attempt attempt) {
        long worked = Math.min(attempt.beat(), Integer.MAX_VALUE) * HEARTBEAT.toSeconds();
        return Duration.ofSeconds(Math.clamp(worked, TIMEOUT.toSeconds(), MAX_TIMEOUT.toSeconds()));
    }

    /// The mark of this node's clock. Marks far in its future belong to a clock that is or was wrong.
    private static Optional<Instant> mark(JobRecord stored, Instant now) {
        return stored.marks().stream()
                .filter(mark -> !mark.isAfter(now.plus(CORRECTION)))
                .max(Comparator.naturalOrder());
    }

    private JobRecord marked(JobRecord stored, Instant now) {
        if (schedule.isEmpty() || mark(stored, now).isPresent()) {
            return stored;
        }
        return stored.withMarks(Stream.concat(stored.marks().stream(), Stream.of(now))
                .sorted()
                .limit(MOST_MARKS)
                .toList());
    }

    private JobRecord begin(JobRecord stored, Instant now) {
        if (stored.requested()) {
            return stored.with(JobRun.begin(stored.nextNumber(), revision, "manual", now));
        }
        if (schedule.isEmpty()) {
            boolean hasRun =
                    stored.last().filter(run -> run.revision() == revision).isPresent();
            return hasRun ? stored : stored.with(JobRun.begin(stored.nextNumber(), revision, "deploy", now));
        }
        Instant mark = mark(stored, now).orElseThrow();
        if (after(mark).isAfter(now)) {
            return stored;
        }
        // All missed instants are served by one run.
        return schedule.get()
                .latest(mark, now)
                .map(due -> stored.withMarks(stored.marks().stream()
                                .map(each -> each.equals(mark) ? due : each)
                                .toList())
                        .with(JobRun.begin(stored.nextNumber(), revision, due.toString(), now)))
                .orElse(stored);
    }

    private JobRecord claim(JobRecord stored, Situation at) {
        JobRun run = stored.active().orElseThrow();
        age(run, at);
        if (failures == null || failures.value() != run.failures()) {
            failures = new Seen(run.failures(), at.nanos());
        }
        List<Attempt> running = run.running();
        boolean backsOff =
                run.failures() > 0 && failures.age(at.nanos()).compareTo(BACKOFF.delay(run.failures() - 1)) < 0;
        if (backsOff
                || running.stream().filter(each -> each.node().equals(node)).count() >= at.share()) {
            return stored;
        }
        OptionalInt slot = IntStream.rangeClosed(1, Math.min(at.slots(), job.width()))
                .filter(free -> running.stream().noneMatch(each -> each.slot() == free))
                .findFirst();
        OptionalInt index = IntStream.range(0, job.completions())
                .filter(free -> !run.done().contains(free) && running.stream().noneMatch(each -> each.index() == free))
                .findFirst();
        if (slot.isEmpty() || index.isEmpty()) {
            return stored;
        }
        return stored.with(run.with(new Attempt(
                stored.attempts() + 1, index.getAsInt(), slot.getAsInt(), node, 0, Attempt.Status.RUNNING, -1, "")));
    }

    /// When the next scheduled run is due; in the past if one is waiting.
    Optional<Instant> nextDue(JobRecord stored, Instant now) {
        return schedule.map(_ -> after(mark(stored, now).orElse(now)));
    }

    private Instant after(Instant mark) {
        if (!mark.equals(lastMark)) {
            afterLastMark = schedule.orElseThrow().next(mark);
            lastMark = mark;
        }
        return afterLastMark;
    }
}
