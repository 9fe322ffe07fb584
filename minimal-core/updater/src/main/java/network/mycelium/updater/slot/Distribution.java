package network.mycelium.updater.slot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// What the files of an unpacked distribution say about it. A missing file gives an empty text.
public record Distribution(Path directory) {
    public static final String VERSION_FILE = "core/00-core/version";

    public String version() throws IOException {
        return text(directory.resolve(VERSION_FILE));
    }

    public String format() throws IOException {
        return text(directory.resolve("core/00-core/format"));
    }

    /// The key that signed its core.
    public String key() throws IOException {
        return text(directory.resolve("release.pub"));
    }

    /// Differs between any two builds.
    public String signature() throws IOException {
        return text(directory.resolve("core.manifest.sig"));
    }

    public Path script() {
        return directory.resolve("mycelium");
    }

    /// Whether its script can start a node from a slot.
    public boolean startsSlots() {
        return Files.isExecutable(script()) && Files.isReadable(directory.resolve("lib/slots.sh"));
    }

    static String text(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        } catch (NoSuchFileException e) {
            return "";
        }
    }
}
