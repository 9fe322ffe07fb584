package network.mycelium.containers.images.layout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.containers.images.model.ImageFault;

/// Reads files of an untrusted directory, and refuses links that lead out of it.
final class Inside {
    private final Path folder;

    Inside(Path folder) throws IOException {
        this.folder = folder.toRealPath();
    }

    Optional<Path> file(String name) throws IOException {
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        if (!file.toRealPath().startsWith(folder)) {
            throw new ImageFault("%s leads out of %s.".formatted(name, folder));
        }
        return Optional.of(file);
    }

    byte[] read(String name, int max) throws IOException {
        Path file = file(name).orElseThrow(() -> new ImageFault("%s has no %s.".formatted(folder, name)));
        if (Files.size(file) > max) {
            throw new ImageFault("%s is larger than %d bytes.".formatted(file, max));
        }
        return Files.readAllBytes(file);
    }
}
