package network.mycelium.ram.core.pair;

/// A question to the other node, put again and again.
///
/// @param number grows with each; what it means is the asker's own affair
public record Ask(long number, Wish wish) {
    /// What the asker wants besides an answer.
    public enum Wish {
        NOTHING,
        /// The sender wants to continue alone: the other side must discard its state.
        KEEP,
        /// The sender wants the other side to continue.
        GIVE
    }
}
