package network.mycelium.bft.core.ledger;

/// What became of a request.
///
/// @param number of the fence where one was granted, else 0
public record Outcome(Code code, long number) {
    public enum Code {
        DONE,
        /// It makes no sense: no statement, or no validator's.
        INVALID,
        /// Something as new was accepted about the same.
        OUTRANKED,
        /// There are as many open statements, or fences, as there may be.
        FULL,
        /// The statement is not open any more, or the fence not held by its author.
        GONE,
        /// Somebody has the fence.
        HELD,
        /// No fencing lease is granted yet, because those of the previous authority must expire first.
        QUIET,
        /// The epoch is over.
        ENDED,
        /// The validators said no to this very statement.
        REFUSED
    }

    static final Outcome DONE = new Outcome(Code.DONE, 0);

    static Outcome of(Code code) {
        return new Outcome(code, 0);
    }
}
