package network.mycelium.containers.runtime;

import java.nio.file.Path;

/// How the runtime works on its machine.
///
/// @param runc the program; a name without a slash is looked up in `PATH`
/// @param state an in-memory directory such as `/run/mycelium`, for what is useless after a reboot or must be written
///     while a disk is full. It contains the secrets in the environment of containers.
/// @param logBytes a log file of that size is put aside, and a new one begun; it may get 1 MiB larger
/// @param logFiles how many are kept of one container, with the one that is written
/// @param oldLogs of how many removed containers logs are kept, the last ones
public record Settings(String runc, Path state, long logBytes, int logFiles, int oldLogs) {
    /// What one container logs takes 45 MiB at most.
    public static final Settings USUAL = new Settings("runc", Path.of("/run/mycelium"), 8 << 20, 5, 20);

    public Settings {
        if (logBytes < 1 || logFiles < 1 || oldLogs < 0) {
            throw new IllegalArgumentException("A container requires at least one log file, with a size above 0");
        }
    }
}
