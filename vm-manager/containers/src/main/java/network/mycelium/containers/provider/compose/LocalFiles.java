package network.mycelium.containers.provider.compose;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.provider.compose.model.ProjectFiles;
import network.mycelium.node.text.TextFile;

/// The files of this host. Symbolic links are followed.
public final class LocalFiles implements ProjectFiles {
    @Override
    public Optional<byte[]> read(Path file, int limit) throws IOException {
        // A directory .env is usually a virtual environment of Python.
        return Files.notExists(file) || Files.isDirectory(file)
                ? Optional.empty()
                : Optional.of(TextFile.bytes(file, limit));
    }

    @Override
    public Optional<List<Path>> below(Path directory, int limit) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            return Optional.of(
                    all.filter(Files::isRegularFile).limit(limit).sorted().toList());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public boolean isExecutable(Path file) {
        return Files.isExecutable(file);
    }
}
