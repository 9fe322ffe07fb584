package network.mycelium.capsules.wasm.wire;

/// Why a run ended.
public enum Cause {
    /// The program returned or called `proc_exit`.
    EXIT,
    /// The program trapped.
    TRAP,
    /// [Task#fuel()].
    FUEL,
    /// [Task#memoryBytes()].
    MEMORY,
    /// The 2 GiB that linear memory can have.
    ADDRESS_SPACE,
    /// [Task#MAX_DEPTH].
    DEPTH,
    /// [Task#outputBytes()].
    OUTPUT,
    /// [Task#fileBytes()].
    FILE_BYTES,
    /// [FileRules#MAX_ENTRIES].
    FILE_COUNT,
    /// [FileRules#MAX_PATH].
    PATH_LENGTH,
    /// The worker's heap was full before the program had reached its limit. Another run may differ.
    HOST_HEAP,
    /// The worker's stack was full before the program had reached its limit. Another run may differ.
    HOST_STACK
}
