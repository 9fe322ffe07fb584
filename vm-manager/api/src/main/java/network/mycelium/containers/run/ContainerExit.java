package network.mycelium.containers.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How a container ended, and what it used. Its files are in [ContainerRun#output()], unless it exceeded a limit.
///
/// @param exitCode the program's own, or 128 plus the signal that ended it; 137 if it exceeded a limit
/// @param cpuTime of all CPUs together
/// @param memoryBytes the peak, including cached files
/// @param skipped the symbolic links and special files in `/out`, as sorted relative paths. They were not collected
public record ContainerExit(
        int exitCode,
        Optional<Limit> exceeded,
        Duration cpuTime,
        Duration elapsed,
        long memoryBytes,
        List<String> skipped) {
    /// The most files and directories in `/out`.
    public static final int MAX_ENTRIES = 100_000;

    /// The most bytes of a path below `/out`.
    public static final int MAX_PATH = 1024;

    /// Copies the list.
    public ContainerExit {
        skipped = List.copyOf(skipped);
    }

    /// A limit that ends a container.
    public enum Limit {
        /// The kernel killed one of its processes at [ContainerRun.Limits#memoryBytes()].
        MEMORY,
        /// [ContainerRun.Limits#outputBytes()].
        OUTPUT,
        /// [ContainerRun.Limits#fileBytes()].
        FILE_BYTES,
        /// [#MAX_ENTRIES].
        FILE_COUNT,
        /// [#MAX_PATH].
        PATH_LENGTH,
        /// [ContainerRun.Limits#time()].
        TIME
    }
}
