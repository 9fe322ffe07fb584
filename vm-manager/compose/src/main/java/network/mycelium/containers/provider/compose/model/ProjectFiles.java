package network.mycelium.containers.provider.compose.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The files that a project may refer to. All paths are absolute.
public interface ProjectFiles {
    /// @param limit in bytes
    /// @return empty if there is no such file
    /// @throws IOException if it is longer, or cannot be read
    Optional<byte[]> read(Path file, int limit) throws IOException;

    /// The regular files in a directory and its subdirectories, sorted.
    ///
    /// @param limit the listing ends after so many
    /// @return empty if it is not a directory
    Optional<List<Path>> below(Path directory, int limit) throws IOException;

    boolean isExecutable(Path file);
}
