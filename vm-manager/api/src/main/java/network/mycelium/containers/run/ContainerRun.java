package network.mycelium.containers.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// What a [ContainerRunner] runs. The image determines the entry point, the user and the working directory.
///
/// @param arguments replace the image's command, unless they are empty
/// @param environment variables in addition to those of the image
/// @param inputs files or directories that are mounted read-only as `/in/NAME`, with their owners and modes. An input
///     is not itself a symbolic link
/// @param output an absent or empty directory that receives the regular files and directories of `/out`. The caller
///     deletes it, also after a failure
public record ContainerRun(
        String image,
        List<String> arguments,
        Map<String, String> environment,
        Map<String, Path> inputs,
        Path output,
        Limits limits) {
    /// Copies the collections.
    ///
    /// @throws IllegalArgumentException if an input's name is not a single file name
    public ContainerRun {
        Objects.requireNonNull(image, "image");
        Objects.requireNonNull(output, "output");
        Objects.requireNonNull(limits, "limits");
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
        inputs = Map.copyOf(inputs);
        for (String name : inputs.keySet()) {
            if (List.of("", ".", "..").contains(name) || name.contains("/") || name.contains("\0")) {
                throw new IllegalArgumentException("Invalid input name \"" + name + "\": expected a file name.");
            }
        }
    }

    /// What the container may use.
    ///
    /// @param memoryBytes at least 8 MiB. The files that the container writes are in memory, and count against it
    /// @param milliCpus thousandths of a CPU
    /// @param outputBytes standard output and standard error together
    /// @param fileBytes the content of `/out`, in which each file takes whole memory pages
    /// @param time elapsed time, without the download of the image
    public record Limits(long memoryBytes, long milliCpus, long outputBytes, long fileBytes, Duration time) {
        /// @throws IllegalArgumentException if a value is not positive, or the memory is too small
        public Limits {
            if (memoryBytes < 8 << 20) {
                throw new IllegalArgumentException("A container requires a memory limit of at least 8 MiB.");
            }
            if (milliCpus <= 0 || outputBytes <= 0 || fileBytes <= 0 || !time.isPositive()) {
                throw new IllegalArgumentException("A limit of the container is not positive.");
            }
        }
    }
}
