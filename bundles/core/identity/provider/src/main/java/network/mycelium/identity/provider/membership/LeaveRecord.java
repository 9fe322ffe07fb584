package network.mycelium.identity.provider.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;

/// One line that says which network this node left, and when. It lies beside the network's directory, which leaving
/// removes.
public final class LeaveRecord {
    private final Path file;

    /// @param directory the network's directory
    public LeaveRecord(Path directory) {
        this.file = directory.resolveSibling(directory.getFileName() + "-left");
    }

    public void write(String network, Instant now) throws IOException {
        String text = "left the network %s at %s\n".formatted(network, now.truncatedTo(ChronoUnit.SECONDS));
        AtomicFiles.writePrivate(file, text.getBytes(UTF_8));
    }

    public Optional<String> text() throws IOException {
        return Files.exists(file) ? Optional.of(new String(Files.readAllBytes(file), UTF_8).strip()) : Optional.empty();
    }

    public void clear() throws IOException {
        Files.deleteIfExists(file);
    }
}
