package network.mycelium.capsules.core.job;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.Backoff;

/// The tasks of one job that have not ended, and what its runners have done so far.
final class JobRun {
    private static final int MAX_FAILURES = 3;
    private static final int MAX_PREEMPTIONS = 10;
    private static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

    final JobSpec spec;
    final Deque<TaskSpec> pending;

    /// The oldest first. At most one of them has never started.
    final List<TaskRun> open = new ArrayList<>();

    /// The members that could run the job when it was queued. One that is unreachable now may return.
    final Set<PeerId> expected;

    /// The members that get no further task of this job.
    final Set<PeerId> excluded = new HashSet<>();

    /// The members whose agreement was reported.
    final Set<PeerId> credited = new HashSet<>();

    private final Map<PeerId, Integer> failures = new HashMap<>();
    private final Map<PeerId, Integer> preemptions = new HashMap<>();
    private final Map<PeerId, Long> failedAt = new HashMap<>();
    private final Map<PeerId, Long> pausedUntil = new HashMap<>();

    /// The place in line; lower is earlier.
    long rank;

    /// Orders equal ranks.
    long sequence;

    String lastError = "";

    JobRun(JobSpec spec, List<TaskSpec> tasks, Set<PeerId> expected) {
        this.spec = spec;
        this.expected = expected;
        pending = new ArrayDeque<>(tasks);
        openNext();
    }

    void openNext() {
        if (!pending.isEmpty()) {
            open.add(new TaskRun(this, pending.removeFirst()));
        }
    }

    /// Pauses a runner, and excludes it after three failures in a row. Attempts that ran together count once, because
    /// one restart or broken link fails them all.
    void failed(PeerId runner, long startedAt, long now) {
        count(failures, MAX_FAILURES, runner, startedAt, now);
    }

    /// An owner may pause often, but a runner that only ever says so must not hold a job for ever.
    void preempted(PeerId runner, long startedAt, long now) {
        count(preemptions, MAX_PREEMPTIONS, runner, startedAt, now);
    }

    private void count(Map<PeerId, Integer> counts, int limit, PeerId runner, long startedAt, long now) {
        if (startedAt < failedAt.getOrDefault(runner, Long.MIN_VALUE)) {
            return;
        }
        failedAt.put(runner, now);
        int count = counts.merge(runner, 1, Integer::sum);
        pausedUntil.put(runner, now + RETRY.delay(count - 1).toMillis());
        if (count >= limit) {
            excluded.add(runner);
        }
    }

    void succeeded(PeerId runner) {
        failures.remove(runner);
        preemptions.remove(runner);
    }

    boolean isPaused(PeerId runner, long now) {
        return now < pausedUntil.getOrDefault(runner, Long.MIN_VALUE);
    }

    boolean isRunning() {
        return open.stream().flatMap(task -> task.attempts.stream()).anyMatch(attempt -> attempt.slot != null);
    }
}
