package network.mycelium.capsules.core.job;

import network.mycelium.capsules.Action;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.libp2p.multiformats.Cid;

/// One task of a job.
///
/// @param name empty in a job with one task
/// @param actionId the CID of the action
public record TaskSpec(String name, Action action, Cid actionId) {
    public static TaskSpec of(String name, Action action) {
        return new TaskSpec(name, action, CapsuleCodec.idOf(action));
    }
}
