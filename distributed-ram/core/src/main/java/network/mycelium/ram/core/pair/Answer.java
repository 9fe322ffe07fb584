package network.mycelium.ram.core.pair;

/// How things are with the node that was asked.
///
/// @param number that of the question
public record Answer(long number, Standing standing) {
    /// Of one side of a pair.
    public enum Standing {
        /// It has not gone on alone.
        TOGETHER,
        /// The guest continues here.
        HERE,
        /// There is nothing here, and there never will be.
        NOTHING
    }
}
