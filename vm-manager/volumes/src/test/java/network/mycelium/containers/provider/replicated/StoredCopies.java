package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.core.mirror.FlushHistory.Position;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.provider.replicated.copy.HistoryFile;

/// Puts a copy on a node's disk, as a writer left it.
final class StoredCopies {
    static final long BYTES = 2 << 20;

    private StoredCopies() {}

    /// @param flushes `WRITER:FLUSH` for each writer that the copy descends from, the last one first. That flush is
    ///     acknowledged, or with a final `?` the one before it
    static FlushHistory history(String flushes) {
        List<Position> writers = Stream.of(flushes.replace("?", "").split(" "))
                .map(one -> one.split(":", 2))
                .map(parts -> new Position(Long.parseLong(parts[0]), 1, Long.parseLong(parts[1])))
                .toList();
        Position head = writers.getFirst();
        return new FlushHistory(
                0, writers, new Position(head.version(), 1, head.flush() - (flushes.endsWith("?") ? 1 : 0)));
    }

    /// @param flushes see [#history]. They are also the start of the image, by which a test knows the copy again
    static void put(CopyStore store, String name, CopyState state, String flushes) throws IOException {
        Path directory = Files.createDirectories(store.image(name).getParent());
        CopyFile.writeState(directory, state);
        try (var history = new HistoryFile(directory)) {
            history.write(state, history(flushes));
        }
        image(store.image(name), flushes);
    }

    static void image(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        try (var image = new RandomAccessFile(file.toFile(), "rw")) {
            image.writeUTF(content);
            image.setLength(BYTES);
        }
    }

    /// Empty for an image without data.
    static String content(Path file) throws IOException {
        try (var image = new RandomAccessFile(file.toFile(), "r")) {
            return image.length() == 0 ? "" : image.readUTF();
        }
    }
}
