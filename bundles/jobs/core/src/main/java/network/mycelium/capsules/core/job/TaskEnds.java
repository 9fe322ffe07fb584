package network.mycelium.capsules.core.job;

import java.util.List;
import java.util.Optional;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.libp2p.multiformats.Cid;

/// The final states of a task.
public final class TaskEnds {
    private TaskEnds() {}

    /// A task with an accepted outcome, which may be a failure of the program.
    ///
    /// @param winners not empty
    public static TaskStatus accepted(String name, List<Vote> winners, List<Vote> dissent, boolean cached) {
        Outcome outcome = winners.getFirst().outcome();
        return new TaskStatus(
                name,
                outcome.succeeded() ? JobState.SUCCEEDED : JobState.FAILED,
                winners.stream().map(Vote::runner).toList(),
                Optional.of(outcome),
                winners.stream().map(Vote::result).toList(),
                dissent.stream().map(Vote::result).toList(),
                cached,
                outcome.failure());
    }

    /// A task without an accepted outcome.
    static TaskStatus failed(String name, List<Vote> votes, String reason) {
        List<Cid> results = votes.stream().map(Vote::result).toList();
        return new TaskStatus(name, JobState.FAILED, List.of(), Optional.empty(), List.of(), results, false, reason);
    }
}
