package network.mycelium.storage.provider;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.node.backup.Backup;

/// A backup that is a folder like a node home.
public record CopiedFiles(Path home, boolean isFull) implements Backup {
    @Override
    public void add(String path, Content content) throws IOException {
        Path file = home.resolve(path);
        Files.createDirectories(file.getParent());
        try (OutputStream out = Files.newOutputStream(file)) {
            content.writeTo(out);
        }
    }
}
