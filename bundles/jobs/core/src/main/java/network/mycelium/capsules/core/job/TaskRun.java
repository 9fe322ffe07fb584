package network.mycelium.capsules.core.job;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.PeerId;

/// The attempts of one task, and the members that can still take part.
final class TaskRun {
    /// After this many refusals by others, the submitter's own attempt decides.
    private static final int MAX_REFUSALS = 2;

    enum Phase {
        /// Runners work and commit. Nothing is published.
        SEALED,
        /// All that committed were asked for their results.
        REVEALING,
        /// One more member runs the task, after a mismatch or a missing result.
        EXTRA,
        /// An outcome is accepted, and its content is being downloaded.
        COLLECTING
    }

    final JobRun job;
    final TaskSpec spec;
    final List<Attempt> attempts = new ArrayList<>();
    final Set<PeerId> refused = new HashSet<>();

    /// Members that left after results were published. They could copy those.
    final Set<PeerId> withdrawn = new HashSet<>();

    Phase phase = Phase.SEALED;
    boolean started;

    /// Attempts that ended without a result, and have no successor yet.
    int lostAttempts;

    /// When a quorum of commitments stops waiting for the others.
    long revealAt = Long.MAX_VALUE;

    /// The number of votes when they first differed.
    int votesAtMismatch = Integer.MAX_VALUE;

    /// The votes for the accepted outcome.
    List<Vote> winners = List.of();

    TaskRun(JobRun job, TaskSpec spec) {
        this.job = job;
        this.spec = spec;
    }

    int quorum() {
        return Agreement.quorum(job.spec.verify());
    }

    List<Vote> votes() {
        return attempts.stream()
                .map(attempt -> attempt.vote)
                .filter(Objects::nonNull)
                .toList();
    }

    boolean needsRunner() {
        return switch (phase) {
            case SEALED -> attempts.size() < job.spec.verify();
            case EXTRA -> votes().size() == attempts.size();
            case REVEALING, COLLECTING -> false;
        };
    }

    private boolean admits(PeerId member) {
        return !job.excluded.contains(member)
                && !refused.contains(member)
                && !withdrawn.contains(member)
                && attempts.stream().noneMatch(attempt -> attempt.runner.equals(member));
    }

    /// Whether any member could join, now or after its pause.
    boolean hasCandidate(Runners runners, PeerId self) {
        return candidates(runners, runners.all(job.spec.shape(), self), self) > 0;
    }

    /// Whether failures have left too few members for a quorum. Members that are only unreachable may return.
    boolean isHopeless(Runners runners, PeerId self) {
        if (job.excluded.isEmpty() && refused.isEmpty()) {
            return false;
        }
        return refused.contains(self) || attempts.size() + possibleCandidates(runners, self) < quorum();
    }

    /// The members that could join, with those that are unreachable now.
    long possibleCandidates(Runners runners, PeerId self) {
        Set<PeerId> members = runners.all(job.spec.shape(), self);
        members.addAll(job.expected);
        return candidates(runners, members, self);
    }

    private long placesForGuests(Runners runners) {
        return job.spec.maxGuests()
                - attempts.stream()
                        .filter(attempt -> runners.guests().contains(attempt.runner))
                        .count();
    }

    private long candidates(Runners runners, Set<PeerId> members, PeerId self) {
        if (job.spec.shape().grant().isPresent()) {
            return job.excluded.isEmpty() && refused.isEmpty() ? 1 : 0;
        }
        List<PeerId> admitted = members.stream()
                .filter(member -> admits(member) && (member.equals(self) || refused.size() < MAX_REFUSALS))
                .toList();
        return runners.usable(admitted, placesForGuests(runners));
    }

    /// Where the next attempt can run now. This node runs it if no other can, and after results were published.
    Optional<Placement> placement(Runners runners, PeerId self, long now) {
        SlotShape shape = job.spec.shape();
        if (shape.grant().isPresent()) {
            return Optional.of(new Placement.Granted());
        }
        Set<PeerId> members = runners.sharing(shape);
        members.removeIf(member -> !admits(member)
                || job.isPaused(member, now)
                || (refused.size() >= MAX_REFUSALS && !member.equals(self)));
        if (placesForGuests(runners) <= 0) {
            members.removeAll(runners.guests());
        }
        if (runners.local().fits(shape) && admits(self) && (members.isEmpty() || phase == Phase.EXTRA)) {
            return job.isPaused(self, now) ? Optional.empty() : Optional.of(new Placement.Local());
        }
        return members.isEmpty() ? Optional.empty() : Optional.of(new Placement.Shared(members));
    }

    /// Names the task at the start of a note.
    String label() {
        return spec.name().isEmpty() ? "" : "Task " + spec.name() + ": ";
    }
}
