package network.mycelium.trust;

import java.util.List;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// This node's trust in others, based on its own observations. Scores differ between nodes, so a decision that all
/// nodes must agree on cannot use them. A thread-safe service; calls may block on the disk.
@ProviderType
public interface Trust {
    /// @param subject a node, or a publisher by the peer id that its key would have
    Standing of(PeerId subject);

    /// What a standing rests on, the newest first.
    List<Evidence> evidence(PeerId subject);

    /// Those of whom there is evidence.
    List<PeerId> subjects();

    /// Tells what was seen of somebody. Of one subject, aspect and outcome one piece a minute counts, so that neither
    /// many small favours nor one failure told by many count too much.
    ///
    /// @param what it was, in words for people; cut after [Evidence#MAX_WORDS] characters
    /// @return whether it counts
    boolean report(PeerId subject, Aspect aspect, Outcome outcome, String what);
}
