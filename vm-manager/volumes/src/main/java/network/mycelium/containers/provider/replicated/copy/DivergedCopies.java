package network.mycelium.containers.provider.replicated.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.files.AtomicFiles;

/// Marks the local volumes that have acknowledged writes which their replicated volume lacks. Each mark is an empty
/// file.
public record DivergedCopies(Path directory, VolumeStore local) {
    private static final String SUFFIX = ".diverged";

    public void mark(String localName) throws IOException {
        AtomicFiles.write(directory.resolve(localName + SUFFIX), new byte[0]);
    }

    /// Without those that an operator has removed.
    public List<String> names() throws IOException {
        return local.names().stream()
                .filter(name -> Files.isRegularFile(directory.resolve(name + SUFFIX)))
                .toList();
    }
}
