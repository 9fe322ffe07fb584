package network.mycelium.capsules.core.job;

import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// A signed result, as far as agreement depends on it.
///
/// @param result the id of its capsule
/// @param hostDependent whether the host and not the program decided the outcome, as after a timeout
public record Vote(PeerId runner, Cid result, Outcome outcome, boolean hostDependent) {

    /// The vote of a result capsule.
    public static Vote of(Capsule result, boolean hostDependent) {
        Outcome outcome = result.body(ResultBody.class).orElseThrow().outcome();
        return new Vote(result.signer(), result.id(), outcome, hostDependent);
    }

    /// Whether an honest runner could have reached another outcome. The claim counts only for a failure.
    boolean isExcused() {
        return hostDependent && !outcome.failure().isEmpty();
    }
}
