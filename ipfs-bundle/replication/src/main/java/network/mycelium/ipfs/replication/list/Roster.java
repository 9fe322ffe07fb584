package network.mycelium.ipfs.replication.list;

import network.mycelium.libp2p.PeerId;

/// What pins need to know about the keys that sign pages.
public interface Roster {
    /// Whether a key of a member may sign no more pages: it was revoked, replaced, has expired, or lost its access.
    /// A member that is only unreachable has not departed.
    boolean hasDeparted(PeerId key);

    boolean isRevoked(PeerId key);

    boolean isOperator(PeerId key);

    /// The present key of the member that has or had this one.
    PeerId currentKey(PeerId key);
}
