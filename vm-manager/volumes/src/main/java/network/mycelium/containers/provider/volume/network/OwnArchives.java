package network.mycelium.containers.provider.volume.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.containers.secrets.Tool;

/// What a volume of the network says of the archives that were made of it. It is in the volume itself, so it is never
/// newer than the data.
///
/// @param data the volume's, open in the store
record OwnArchives(Path data) {
    private Path list() {
        return data.resolveSibling("content");
    }

    /// Made before the newest archive was begun.
    private Path saved() {
        return data.resolveSibling("saved");
    }

    private Path begun() {
        return data.resolveSibling("begun");
    }

    /// Archives that this node keeps, and that the data are at least as new as.
    Set<String> known() throws IOException {
        return Files.exists(list()) ? new LinkedHashSet<>(Files.readAllLines(list())) : Set.of();
    }

    void known(Set<String> archives) throws IOException {
        Files.write(list(), archives);
    }

    /// An archive begins: what is written from now on may not be in it.
    void begin() throws IOException {
        Files.deleteIfExists(begun());
        Files.createFile(begun());
    }

    /// The archive that was begun last is where others find it.
    void done() throws IOException {
        Files.move(begun(), saved(), StandardCopyOption.REPLACE_EXISTING);
    }

    /// Whether something was written that is in no archive.
    boolean hasChanged() throws IOException {
        if (Files.exists(saved())) {
            return !Tool.run(List.of(
                            "find",
                            data.toString(),
                            "-ignore_readdir_race",
                            "-cnewer",
                            saved().toString(),
                            "-print",
                            "-quit"))
                    .isEmpty();
        }
        try (Stream<Path> files = Files.list(data)) {
            return files.findAny().isPresent();
        }
    }
}
