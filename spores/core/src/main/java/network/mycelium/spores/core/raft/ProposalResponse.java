package network.mycelium.spores.core.raft;

/// What a node says to a wish at once. What becomes of an accepted one is told later.
public sealed interface ProposalResponse {
    /// It is on its way.
    ///
    /// @param index of its entry; it came about if the entry that is committed there has this term
    record Accepted(long index, long term) implements ProposalResponse {}

    /// Nothing happened.
    ///
    /// @param message for people
    record Refused(Reason reason, String message) implements ProposalResponse {}

    /// What the caller may do.
    enum Reason {
        /// Ask the leader.
        NOT_LEADER,
        /// Try again a little later.
        BUSY,
        /// Ask for something else.
        INVALID
    }
}
