package network.mycelium.testing;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;

/// Test files that other projects publish. They are kept outside the repository, in the directory that the system
/// property `vectors` names.
public final class PublicFiles {
    private PublicFiles() {}

    /// Skips the calling test if the whole directory is absent.
    ///
    /// @param name a file or directory in it, such as `multibase/basic.csv`
    /// @throws AssertionError if the directory exists and lacks it
    public static Path path(String name) {
        String directory = System.getProperty("vectors", "");
        if (directory.isBlank() || !Files.isDirectory(Path.of(directory))) {
            abort("The public test files are missing: name their directory with -Dvectors=DIR.");
        }
        Path path = Path.of(directory, name);
        if (!Files.exists(path)) {
            throw new AssertionError(
                    "The public test files in %s lack %s. See itests/testing/README.md.".formatted(directory, name));
        }
        return path;
    }
}
