package network.mycelium.containers.provider.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What the nodes agree on about one job: a single value of the Raft store, changed by compare-and-set.
///
/// @param revision the newest revision of the deployment that a node has seen
/// @param schedule the schedule and time zone that the marks belong to
/// @param marks up to when the schedule is served. There are several only while clocks disagree by hours
/// @param requested whether an operator has requested a run that has not started
/// @param succeeded the last revision of which a run succeeded; 0 for none
/// @param attempts the highest attempt ID
/// @param retired whether the value expires, because a node saw the job removed
/// @param runs the last runs, oldest first. Only the newest can be running
record JobRecord(
        long revision,
        String schedule,
        List<Instant> marks,
        boolean requested,
        long succeeded,
        long attempts,
        boolean retired,
        List<JobRun> runs) {
    static final JobRecord EMPTY = new JobRecord(0, "", List.of(), false, 0, 0, false, List.of());
    static final int HISTORY = 10;

    JobRecord {
        marks = List.copyOf(marks);
        runs = List.copyOf(runs);
    }

    Optional<JobRun> last() {
        return runs.isEmpty() ? Optional.empty() : Optional.of(runs.getLast());
    }

    Optional<JobRun> active() {
        return last().filter(JobRun::isRunning);
    }

    long nextNumber() {
        return last().map(JobRun::number).orElse(0L) + 1;
    }

    /// Whether it lacks an attempt, a run or the end of a run that the other has. No change of a record undoes those.
    boolean isBehind(JobRecord other) {
        return attempts < other.attempts || ended() < other.ended() || nextNumber() < other.nextNumber();
    }

    private long ended() {
        return nextNumber() - (active().isPresent() ? 2 : 1);
    }

    /// Replaces the newest run, or appends a new one, which also satisfies a request.
    JobRecord with(JobRun run) {
        List<JobRun> all = new ArrayList<>(runs);
        boolean isNew = !all.removeIf(each -> each.number() == run.number());
        all.add(run);
        return new JobRecord(
                revision,
                schedule,
                marks,
                requested && !isNew,
                run.status() == JobRun.Status.SUCCEEDED ? run.revision() : succeeded,
                run.attempts().stream().mapToLong(Attempt::id).reduce(attempts, Math::max),
                retired,
                all.subList(Math.max(0, all.size() - HISTORY), all.size()));
    }

    JobRecord revised(long newRevision, String newSchedule) {
        List<Instant> kept = newSchedule.equals(schedule) ? marks : List.of();
        return new JobRecord(newRevision, newSchedule, kept, requested, succeeded, attempts, false, runs);
    }

    JobRecord withMarks(List<Instant> changed) {
        return new JobRecord(revision, schedule, changed, requested, succeeded, attempts, retired, runs);
    }

    JobRecord request() {
        return new JobRecord(revision, schedule, marks, true, succeeded, attempts, false, runs);
    }

    JobRecord retire() {
        return new JobRecord(revision, schedule, marks, requested, succeeded, attempts, true, runs);
    }
}
