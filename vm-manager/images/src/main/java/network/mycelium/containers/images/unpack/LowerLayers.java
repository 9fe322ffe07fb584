package network.mycelium.containers.images.unpack;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The files that overlayfs shows below a layer. A layer may contain `bin/tool` without an entry for `bin`; the lower
/// layers then decide whether `bin` is a link, and which owner and mode it has. Immutable.
///
/// @param folders of the unpacked layers, lowest first
public record LowerLayers(List<Path> folders) {
    /// Below the first layer, or below one that is unpacked on its own.
    public static final LowerLayers NONE = new LowerLayers(List.of());

    public LowerLayers {
        folders = List.copyOf(folders);
    }

    /// The link or directory that is visible at a path. No link on the way is followed.
    Optional<Path> find(String place) throws IOException {
        Path wanted = Path.of(place);
        for (Path layer : folders.reversed()) {
            boolean hidesLower = false;
            Path at = layer;
            for (int i = 0; i < wanted.getNameCount(); i++) {
                at = at.resolve(wanted.getName(i));
                if (!Files.exists(at, NOFOLLOW_LINKS)) {
                    break;
                }
                boolean folder = Files.isDirectory(at, NOFOLLOW_LINKS);
                if (i == wanted.getNameCount() - 1) {
                    return folder || Files.isSymbolicLink(at) ? Optional.of(at) : Optional.empty();
                }
                if (!folder) {
                    return Optional.empty();
                }
                hidesLower |= FileSyscalls.hasAttribute(at, Tree.OPAQUE);
            }
            if (hidesLower) {
                break;
            }
        }
        return Optional.empty();
    }

    /// Whether a layer that was unpacked on its own would be different on top of these.
    ///
    /// @param implied its directories that have no entry in its archive
    public boolean affect(Path layer, Collection<String> implied) throws IOException {
        for (String place : implied) {
            Optional<Path> lower = find(place);
            if (lower.isPresent() && !permissions(lower.get()).equals(permissions(layer.resolve(place)))) {
                return true;
            }
        }
        return false;
    }

    /// The mode includes the file's type.
    static Map<String, Object> permissions(Path file) throws IOException {
        return Files.readAttributes(file, "unix:mode,uid,gid", NOFOLLOW_LINKS);
    }
}
