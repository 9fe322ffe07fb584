package network.mycelium.capsules.job;

import java.util.List;
import java.util.Optional;
import network.mycelium.capsules.Outcome;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// A task at one moment.
///
/// @param name its entry in the job's directory of items; empty in a job with one task
/// @param runners the members that run it; once it has ended, the signers of `results`
/// @param outcome the accepted outcome
/// @param results the capsules that have this outcome
/// @param dissent the capsules that have another outcome
/// @param cached whether the results are from an earlier job
/// @param reason why it failed
public record TaskStatus(
        String name,
        JobState state,
        List<PeerId> runners,
        Optional<Outcome> outcome,
        List<Cid> results,
        List<Cid> dissent,
        boolean cached,
        String reason) {

    /// Copies the lists.
    public TaskStatus {
        runners = List.copyOf(runners);
        results = List.copyOf(results);
        dissent = List.copyOf(dissent);
    }
}
