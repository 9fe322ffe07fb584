package network.mycelium.capsules.runner;

/// A limit that ends a program.
public enum Limit {
    /// [RunLimits#fuel()].
    FUEL,
    /// [RunLimits#memoryBytes()].
    MEMORY,
    /// The depth of nested calls, which the runner fixes.
    STACK,
    /// [RunLimits#outputBytes()].
    OUTPUT,
    /// [RunLimits#fileBytes()], or the runner's limit on the number of files.
    FILES,
    /// [RunLimits#time()].
    TIME
}
