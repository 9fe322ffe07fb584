package network.mycelium.trust;

/// How something ended that was expected of somebody.
public enum Outcome {
    CORRECT,
    /// It was done wrongly, or the contrary of what was promised.
    WRONG,
    /// Nothing came.
    ABSENT
}
