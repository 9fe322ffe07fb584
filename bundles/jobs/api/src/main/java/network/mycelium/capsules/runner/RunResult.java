package network.mycelium.capsules.runner;

import java.util.Optional;

/// How a program ended. Its files are in [RunRequest#output()], unless a limit ended it.
///
/// @param exitCode from 0 to 255: the program's own, [#TRAPPED] or [#LIMITED]
/// @param limit the limit that ended the program
/// @param reason a sentence for the user that names the limit or the trap; empty if the program exited by itself
/// @param fuel the Wasm instructions that were charged; 0 for a container
/// @param reproducible whether every node gives this result. It is false for a container, and if the node and not the
///     program decided the end, as with [Limit#TIME].
public record RunResult(
        int exitCode, Optional<Limit> limit, String reason, long fuel, RunUsage usage, boolean reproducible) {
    /// The exit code after a Wasm trap, as for a process that aborts.
    public static final int TRAPPED = 134;

    /// The exit code after a limit, as for a process that is killed.
    public static final int LIMITED = 137;
}
