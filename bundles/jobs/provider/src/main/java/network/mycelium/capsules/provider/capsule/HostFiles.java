package network.mycelium.capsules.provider.capsule;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Opens the files that users name, with errors that they can read.
final class HostFiles {
    private HostFiles() {}

    static InputStream open(Path file) throws IOException {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw new IOException(file + (Files.exists(file) ? " is a directory." : " does not exist."));
        }
        return new BufferedInputStream(Files.newInputStream(file));
    }
}
