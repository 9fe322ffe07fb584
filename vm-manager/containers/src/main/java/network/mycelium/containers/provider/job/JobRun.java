package network.mycelium.containers.provider.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One execution of a job.
///
/// @param number from 1
/// @param trigger `deploy`, `manual`, or the scheduled instant
/// @param ended meaningless while it runs
/// @param done the indexes that have succeeded
/// @param failures how many attempts have failed
/// @param exit the exit code of a run that has ended
/// @param attempts all that run, and the last that ended, by ID
record JobRun(
        long number,
        long revision,
        String trigger,
        Instant started,
        Instant ended,
        Status status,
        Set<Integer> done,
        int failures,
        int exit,
        String reason,
        List<Attempt> attempts) {
    static final int ENDED_ATTEMPTS = 10;

    enum Status {
        RUNNING,
        SUCCEEDED,
        FAILED,
        /// A new revision ended it.
        REPLACED
    }

    JobRun {
        done = Set.copyOf(done);
        attempts = List.copyOf(attempts);
    }

    static JobRun begin(long number, long revision, String trigger, Instant now) {
        return new JobRun(number, revision, trigger, now, now, Status.RUNNING, Set.of(), 0, 0, "", List.of());
    }

    boolean isRunning() {
        return status == Status.RUNNING;
    }

    List<Attempt> running() {
        return attempts.stream().filter(Attempt::isRunning).toList();
    }

    Optional<Attempt> lastFailure() {
        return attempts.reversed().stream()
                .filter(each -> each.status() == Attempt.Status.FAILED)
                .findFirst();
    }

    /// Adds an attempt, or replaces one that runs, and counts its result.
    JobRun with(Attempt attempt) {
        List<Attempt> all = new ArrayList<>(attempts);
        all.removeIf(each -> each.id() == attempt.id());
        List<Attempt> old = all.stream().filter(each -> !each.isRunning()).toList();
        if (!attempt.isRunning() && old.size() >= ENDED_ATTEMPTS) {
            // The last failure stays, because it gives the run its exit code.
            all.remove(old.get(lastFailure().equals(Optional.of(old.getFirst())) ? 1 : 0));
        }
        all.add(attempt);
        all.sort(Comparator.comparingLong(Attempt::id));
        Set<Integer> succeeded = new HashSet<>(done);
        if (attempt.status() == Attempt.Status.SUCCEEDED) {
            succeeded.add(attempt.index());
        }
        int failed = failures + (attempt.status() == Attempt.Status.FAILED ? 1 : 0);
        return new JobRun(number, revision, trigger, started, ended, status, succeeded, failed, exit, reason, all);
    }

    /// Removes an attempt whose container was never created.
    JobRun without(Attempt attempt) {
        List<Attempt> others =
                attempts.stream().filter(each -> each.id() != attempt.id()).toList();
        return new JobRun(number, revision, trigger, started, ended, status, done, failures, exit, reason, others);
    }

    JobRun end(Status outcome, int code, String why, Instant now) {
        List<Attempt> all = attempts.stream()
                .map(each -> each.isRunning() ? each.lost("its run ended") : each)
                .toList();
        return new JobRun(number, revision, trigger, started, now, outcome, done, failures, code, why, all);
    }
}
