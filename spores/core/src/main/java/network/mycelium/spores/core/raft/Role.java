package network.mycelium.spores.core.raft;

import network.mycelium.spores.core.raft.message.Message;

/// What a node is in its term. A role lives as long as it holds: what a former one asked for goes nowhere.
sealed interface Role permits Follower, Candidate, Leader {
    /// Whom this node takes for the leader; empty if it knows none.
    String leader();

    /// When [#tick()] is wanted at the latest.
    long deadline();

    void tick();

    /// Takes a message of this node's own term.
    void receive(String from, Message message);

    /// The connection to a member broke.
    default void lost(String member) {}

    /// This node has told a member that it would vote for it.
    default void preVoteGranted() {}

    /// The events of this turn are over.
    default void flush() {}
}
