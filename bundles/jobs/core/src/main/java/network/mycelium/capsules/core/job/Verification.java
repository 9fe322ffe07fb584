package network.mycelium.capsules.core.job;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Takes a task from its commitments to an accepted outcome.
final class Verification {
    /// A runner has this long for downloads and compilation, beyond the task's timeout.
    static final long SETUP_MILLIS = Duration.ofMinutes(30).toMillis();

    /// A quorum of commitments waits at least this long for the other runners.
    static final long STRAGGLER_MILLIS = Duration.ofMinutes(1).toMillis();

    /// A runner has this long to reveal, and the time of its run again to store a large output.
    static final long REVEAL_MILLIS = Duration.ofSeconds(30).toMillis();

    private final PeerId self;
    private final SchedulerPorts ports;
    private final SlotPool slots;
    private final Supplier<Runners> runners;
    private final Map<Long, Attempt> attempts = new LinkedHashMap<>();
    private long nextId;

    Verification(PeerId self, SchedulerPorts ports, SlotPool slots, Supplier<Runners> runners) {
        this.self = self;
        this.ports = ports;
        this.slots = slots;
        this.runners = runners;
    }

    Optional<Attempt> find(long id) {
        return Optional.ofNullable(attempts.get(id));
    }

    List<Attempt> all() {
        return List.copyOf(attempts.values());
    }

    /// The attempts on a member that have committed and wait for others.
    long waitingOn(PeerId runner) {
        return attempts.values().stream()
                .filter(one -> one.slot == null && one.runner.equals(runner))
                .count();
    }

    void start(TaskRun task, Slot slot, long now) {
        var attempt = new Attempt(nextId++, task, slot, now);
        attempt.dueAt = now + slot.shape.timeout().toMillis() + SETUP_MILLIS;
        slot.user = attempt;
        slot.wasUsed = true;
        attempts.put(attempt.id, attempt);
        task.attempts.add(attempt);
        markStarted(task);
        if (task.lostAttempts > 0) {
            task.lostAttempts--;
            ports.note(
                    task.job.spec.id(), "%sRunning again on %s.".formatted(task.label(), ports.name(attempt.runner)));
        }
        boolean sealed = task.phase == TaskRun.Phase.SEALED && task.job.spec.verify() > 1;
        ports.start(new SchedulerPorts.Assignment(
                attempt.id, task.job.spec.id(), task.spec, attempt.runner, slot.grant, sealed));
    }

    private static void markStarted(TaskRun task) {
        if (!task.started) {
            task.started = true;
            task.job.openNext();
        }
    }

    void committed(Attempt attempt, Commitment commitment, long now) {
        if (attempt.commitment != null) {
            return;
        }
        attempt.commitment = commitment;
        attempt.dueAt = Long.MAX_VALUE;
        freeSlot(attempt, now);
        if (attempt.task.phase == TaskRun.Phase.EXTRA) {
            ask(attempt, now);
        }
        advance(attempt.task, now);
    }

    private void freeSlot(Attempt attempt, long now) {
        if (attempt.slot != null) {
            slots.giveBack(attempt.slot, now);
            attempt.slot = null;
        }
    }

    private void ask(Attempt attempt, long now) {
        attempt.asked = true;
        attempt.dueAt = now + REVEAL_MILLIS + (now - attempt.startedAt);
        ports.reveal(attempt.id);
    }

    void revealed(Attempt attempt, Vote vote, byte[] salt, long now) {
        if (!attempt.asked || attempt.vote != null) {
            return;
        }
        TaskRun task = attempt.task;
        Cid job = task.job.spec.id();
        if (Commitment.of(salt, attempt.runner, job, task.spec.actionId(), vote.outcome())
                .equals(attempt.commitment)) {
            attempt.vote = vote;
            attempt.dueAt = Long.MAX_VALUE;
            advance(task, now);
        } else {
            report(
                    attempt.runner,
                    Conduct.WRONG,
                    "its result %s does not match its commitment".formatted(vote.result()));
            failed(attempt, FailureKind.DECLINED, "Its result does not match its commitment.", now);
        }
    }

    void failed(Attempt attempt, FailureKind kind, String reason, long now) {
        TaskRun task = attempt.task;
        JobRun job = task.job;
        job.lastError = kind == FailureKind.REFUSED && attempt.runner.equals(self)
                ? reason
                : "The run on %s failed. %s".formatted(ports.name(attempt.runner), reason);
        switch (kind) {
            case TRANSIENT -> job.failed(attempt.runner, attempt.startedAt, now);
            case PREEMPTED -> job.preempted(attempt.runner, attempt.startedAt, now);
            case DECLINED -> job.excluded.add(attempt.runner);
            case REFUSED -> task.refused.add(attempt.runner);
        }
        if (kind != FailureKind.REFUSED) {
            ports.note(job.spec.id(), task.label() + job.lastError);
            if (attempt.slot != null) {
                slots.release(attempt.slot);
            }
        }
        boolean isAbsent = kind == FailureKind.TRANSIENT || kind == FailureKind.PREEMPTED;
        if (attempt.asked && attempt.vote == null && isAbsent && job.spec.verify() > 1) {
            report(attempt.runner, Conduct.ABSENT, "it did not reveal its result of the job " + job.spec.id());
        }
        withdraw(attempt, now);
    }

    void preempted(Attempt attempt, long now) {
        TaskRun task = attempt.task;
        ports.note(task.job.spec.id(), "%sThe grant on %s ended.".formatted(task.label(), ports.name(attempt.runner)));
        withdraw(attempt, now);
    }

    /// Drops a member's attempts, also those that have a result.
    void dismiss(JobRun job, PeerId member, String reason, long now) {
        List<Attempt> own = job.open.stream()
                .flatMap(task -> task.attempts.stream())
                .filter(attempt -> attempt.runner.equals(member))
                .toList();
        // The market finds another provider for a grant that the user chose.
        boolean countedOn = job.spec.shape().grant().isEmpty() && (job.expected.contains(member) || !own.isEmpty());
        if (countedOn) {
            job.excluded.add(member);
            job.lastError = "Too few members remain to run it. " + reason;
        }
        if (countedOn || !own.isEmpty()) {
            ports.note(job.spec.id(), reason);
        }
        for (Attempt attempt : own) {
            if (attempt.slot != null) {
                slots.release(attempt.slot);
            }
            withdraw(attempt, now);
        }
    }

    /// Ends an attempt, and continues its task without it.
    private void withdraw(Attempt attempt, long now) {
        TaskRun task = attempt.task;
        close(attempt, now);
        task.lostAttempts++;
        if (task.phase == TaskRun.Phase.COLLECTING) {
            restart(task, now);
        } else if (task.phase != TaskRun.Phase.SEALED && !attempt.runner.equals(self)) {
            task.withdrawn.add(attempt.runner);
        }
        advance(task, now);
    }

    private void close(Attempt attempt, long now) {
        freeSlot(attempt, now);
        attempts.remove(attempt.id);
        attempt.task.attempts.remove(attempt);
        ports.close(attempt.id);
    }

    void closeAll(TaskRun task, long now) {
        List.copyOf(task.attempts).forEach(attempt -> close(attempt, now));
    }

    private void restart(TaskRun task, long now) {
        closeAll(task, now);
        task.phase = TaskRun.Phase.SEALED;
        task.withdrawn.clear();
        task.revealAt = Long.MAX_VALUE;
        task.votesAtMismatch = Integer.MAX_VALUE;
    }

    /// Takes the next step that the task's attempts, the time and the members allow.
    void advance(TaskRun task, long now) {
        switch (task.phase) {
            case SEALED -> awaitCommitments(task, now);
            case REVEALING, EXTRA -> {
                if (task.votes().size() == task.attempts.size()) {
                    judge(task, now);
                }
            }
            case COLLECTING -> {}
        }
    }

    private void awaitCommitments(TaskRun task, long now) {
        List<Attempt> committed =
                task.attempts.stream().filter(one -> one.commitment != null).toList();
        if (committed.size() < task.quorum()) {
            task.revealAt = Long.MAX_VALUE;
            if (task.isHopeless(runners.get(), self)) {
                fail(task, task.job.lastError, now);
            }
            return;
        }
        if (task.revealAt == Long.MAX_VALUE) {
            task.revealAt = now + Math.max(STRAGGLER_MILLIS, 3 * (now - committed.getLast().startedAt));
        }
        boolean complete = committed.size() == task.attempts.size()
                && !(task.needsRunner() && task.hasCandidate(runners.get(), self));
        if (!complete && now < task.revealAt) {
            return;
        }
        for (Attempt attempt : List.copyOf(task.attempts)) {
            if (attempt.commitment == null) {
                ports.note(
                        task.job.spec.id(),
                        "%s%s did not finish in time.".formatted(task.label(), ports.name(attempt.runner)));
                task.job.failed(attempt.runner, attempt.startedAt, now);
                task.withdrawn.add(attempt.runner);
                close(attempt, now);
            } else {
                ask(attempt, now);
            }
        }
        task.phase = TaskRun.Phase.REVEALING;
    }

    private void judge(TaskRun task, long now) {
        List<Vote> votes = task.votes();
        List<Vote> winners = Agreement.winners(votes, self, task.job.spec.verify());
        int outcomes = Agreement.groups(votes).size();
        if (outcomes > 1) {
            task.votesAtMismatch = Math.min(task.votesAtMismatch, votes.size());
        }
        boolean confirmed = winners.stream().anyMatch(vote -> vote.runner().equals(self));
        boolean tooFew = votes.size() < task.quorum();
        boolean disputed = votes.size() == task.votesAtMismatch && !confirmed;
        // A member that returns can still settle a dispute that would otherwise fail the task.
        boolean undecided =
                disputed && !tooFew && winners.isEmpty() && task.possibleCandidates(runners.get(), self) > 0;
        if (undecided || (!votes.isEmpty() && (tooFew || disputed) && task.hasCandidate(runners.get(), self))) {
            task.phase = TaskRun.Phase.EXTRA;
        } else if (tooFew) {
            restart(task, now);
            advance(task, now);
        } else if (winners.isEmpty()) {
            fail(task, "No agreement: %d runners signed %d different outcomes.".formatted(votes.size(), outcomes), now);
        } else {
            task.phase = TaskRun.Phase.COLLECTING;
            task.winners = winners;
            Vote first = winners.getFirst();
            task.attempts.stream()
                    .filter(attempt -> attempt.vote.equals(first))
                    .forEach(attempt -> ports.collect(attempt.id, first.outcome()));
        }
    }

    /// Ends a task whose accepted content is on this node.
    void collected(TaskRun task, long now) {
        if (task.phase != TaskRun.Phase.COLLECTING) {
            return;
        }
        List<Vote> dissent = task.votes().stream()
                .filter(vote -> !task.winners.contains(vote))
                .toList();
        rate(task, dissent);
        end(task, TaskEnds.accepted(task.spec.name(), task.winners, dissent, false), now);
    }

    private void rate(TaskRun task, List<Vote> dissent) {
        JobRun job = task.job;
        Cid accepted = task.winners.getFirst().result();
        for (Vote vote : task.winners) {
            job.succeeded(vote.runner());
            if (task.winners.size() > 1 && job.credited.add(vote.runner())) {
                report(vote.runner(), Conduct.AGREED, "others confirmed its result " + vote.result());
            }
        }
        boolean provable = job.spec.reproducible() && task.winners.stream().noneMatch(Vote::isExcused);
        for (Vote vote : dissent) {
            if (provable && !vote.isExcused()) {
                job.excluded.add(vote.runner());
                job.lastError = "%s signed a wrong result.".formatted(ports.name(vote.runner()));
                report(
                        vote.runner(),
                        Conduct.WRONG,
                        "its result %s contradicts the verified result %s".formatted(vote.result(), accepted));
            }
        }
    }

    private void report(PeerId runner, Conduct conduct, String evidence) {
        if (!runner.equals(self)) {
            ports.report(runner, conduct, evidence);
        }
    }

    /// Ends a task without an outcome.
    void fail(TaskRun task, String reason, long now) {
        end(task, TaskEnds.failed(task.spec.name(), task.votes(), reason), now);
    }

    private void end(TaskRun task, TaskStatus status, long now) {
        closeAll(task, now);
        task.job.open.remove(task);
        markStarted(task);
        ports.ended(task.job.spec.id(), task.spec, status);
    }
}
