package network.mycelium.containers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One run of a job.
///
/// @param number from 1
/// @param revision of the deployment that it runs
/// @param ended empty while it runs
/// @param succeeded how many completions it has
/// @param failed how many of its containers have failed
/// @param reason why it did not succeed; may be empty
/// @param attempts all containers that run, and the last ten that ended
/// @since 1.1
public record JobRunStatus(
        long number,
        long revision,
        State state,
        Instant started,
        Optional<Instant> ended,
        int succeeded,
        int failed,
        String reason,
        List<Attempt> attempts) {
    /// The state of a run or an attempt.
    public enum State {
        /// It has not ended.
        RUNNING,
        /// All its programs exited with 0.
        SUCCEEDED,
        /// A program failed, or the deadline passed.
        FAILED,
        /// A new revision or the loss of its node ended it.
        ABORTED
    }

    /// One container of a run. [Replicas#find] selects it as `DEPLOYMENT/attempt-ID`, also for its log after its end.
    ///
    /// @param id unique in the job
    /// @param node the peer ID of its node
    /// @param exitCode -1 if there is none
    /// @param reason why it did not succeed; may be empty
    public record Attempt(long id, String node, State state, int exitCode, String reason) {}
}
