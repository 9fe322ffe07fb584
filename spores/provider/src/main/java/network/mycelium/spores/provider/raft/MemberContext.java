package network.mycelium.spores.provider.raft;

import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.raft.log.DurableState;

/// What a Raft member requires of its node. Thread-safe.
public interface MemberContext {
    /// Whether a peer may take part at all.
    boolean admits(PeerId peer);

    /// Whether two running nodes have a peer's key. Each has its own journal, so together they could vote twice.
    default boolean isCloned(PeerId peer) {
        return false;
    }

    /// See [Raft.Output#dropping].
    default void retain(DurableState state, boolean committed) {}
}
