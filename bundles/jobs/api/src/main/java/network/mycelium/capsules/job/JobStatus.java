package network.mycelium.capsules.job;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import network.mycelium.libp2p.multiformats.Cid;

/// A job at one moment.
///
/// @param id the CID of its capsule
/// @param tasks 0 until the job's dependencies have ended
/// @param done the tasks that have ended, including the failed ones
/// @param exitCode once it has ended: 0, the code of the first task that failed, or [#NOT_RUN]
/// @param output the directory `/out`; with many tasks, a directory that has the output of each under its name
/// @param reason why it waits, or why it failed
public record JobStatus(
        Cid id,
        String name,
        JobState state,
        Instant submitted,
        Optional<Instant> ended,
        int tasks,
        int done,
        int failed,
        OptionalInt exitCode,
        Optional<Cid> output,
        String reason) {

    /// The exit code of a job that could not run, found no agreement or was cancelled.
    public static final int NOT_RUN = 125;
}
