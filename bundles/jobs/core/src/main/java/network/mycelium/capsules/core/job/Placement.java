package network.mycelium.capsules.core.job;

import java.util.Set;
import network.mycelium.libp2p.PeerId;

/// Where a slot comes from.
public sealed interface Placement {
    /// This node's own inventory.
    record Local() implements Placement {}

    /// A new grant from one of these members.
    record Shared(Set<PeerId> members) implements Placement {}

    /// The grant that the shape names.
    record Granted() implements Placement {}
}
