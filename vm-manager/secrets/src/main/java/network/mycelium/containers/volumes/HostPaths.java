package network.mycelium.containers.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The paths of this host that its operator lets containers mount. A deployment cannot permit a path.
public final class HostPaths {
    private static final String READ_ONLY = ":ro";

    private record Permitted(Path path, boolean readOnly) {}

    private final List<Permitted> all;

    private HostPaths(List<Permitted> all) {
        this.all = all;
    }

    /// @param permitted absolute paths, which permit all below them; with `:ro` at the end for reading alone
    /// @throws IllegalArgumentException if one is not absolute
    public static HostPaths of(List<String> permitted) {
        List<Permitted> all = new ArrayList<>();
        for (String text : permitted) {
            boolean readOnly = text.endsWith(READ_ONLY);
            Path path = Path.of(readOnly ? text.substring(0, text.length() - READ_ONLY.length()) : text);
            if (!path.isAbsolute()) {
                throw new IllegalArgumentException("%s is not an absolute path".formatted(text));
            }
            all.add(new Permitted(path, readOnly));
        }
        return new HostPaths(all);
    }

    /// Where a path leads, once all symbolic links are followed: it must be permitted there, for a container could have
    /// made the link.
    ///
    /// @throws IOException if it is not permitted or not there, with what to do
    public Path check(Path source, boolean readOnly) throws IOException {
        if (!Files.exists(source)) {
            throw new IOException("%s is not on this node".formatted(source));
        }
        Path real = source.toRealPath();
        boolean reading = false;
        for (Permitted permitted : all) {
            if (Files.exists(permitted.path())
                    && real.startsWith(permitted.path().toRealPath())) {
                reading = true;
                if (readOnly || !permitted.readOnly()) {
                    return real;
                }
            }
        }
        throw new IOException(
                reading
                        ? "config/container-paths permits only reading %s: mount it read-only".formatted(source)
                        : "config/container-paths of this node does not permit %s: add it there as a line"
                                .formatted(source));
    }
}
