package network.mycelium.containers.secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What is mounted on this machine.
public final class Mounts {
    private Mounts() {}

    /// Whether a directory is a mount point.
    public static boolean isPoint(Path folder) throws IOException {
        return Files.exists(folder)
                && !device(folder).equals(device(folder.toAbsolutePath().getParent()));
    }

    private static Object device(Path folder) throws IOException {
        return Files.getAttribute(folder, "unix:dev");
    }
}
