package network.mycelium.ipfs.content;

import java.io.File;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import network.mycelium.ipfs.core.ipld.NameBytes;

/// Converts between paths of the host and names that are bytes. [Path#toString] replaces bytes that the locale cannot
/// decode; only a path's URI keeps them.
final class HostPaths {
    private HostPaths() {}

    private static boolean needsUri(FileSystem system, String text) {
        return File.separatorChar == '/'
                && system.equals(FileSystems.getDefault())
                && text.chars().anyMatch(c -> c > 0x7f);
    }

    /// The exact bytes of a path, as [NameBytes] holds them.
    static String text(Path path) {
        String text = path.toString();
        if (!needsUri(path.getFileSystem(), text)) {
            return text;
        }
        String exact = NameBytes.fromUrl(Path.of("/").resolve(path).toUri().getRawPath());
        int end = exact.endsWith("/") && !text.endsWith("/") ? exact.length() - 1 : exact.length();
        return exact.substring(path.isAbsolute() ? 0 : 1, end);
    }

    /// The path with exactly these bytes.
    static Path path(FileSystem system, String text) {
        if (!needsUri(system, text)) {
            return system.getPath(text);
        }
        Path path = system.getPath(text.startsWith("/") ? "/" : "");
        for (String name : text.split("/")) {
            if (!name.isEmpty()) {
                path = path.resolve(
                        Path.of(URI.create("file:///" + NameBytes.toUrl(name))).getFileName());
            }
        }
        return path;
    }
}
