package network.mycelium.containers.runtime.oci;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Resolves a path of an image as overlayfs would, without a mount. No symbolic link leads out of the image.
///
/// @param layers the lowest first
record MergedRoot(List<Path> layers) {
    private static final int MOST_LINKS = 40;
    private static final String OPAQUE = "trusted.overlay.opaque";

    /// The regular file that a container finds at this path, in its layer.
    Optional<Path> file(String path) throws IOException {
        Deque<String> names = new ArrayDeque<>(List.of(path.split("/")));
        // Each directory on the way, as the directories of the layers that it merges.
        Deque<List<Path>> parents = new ArrayDeque<>(List.of(layers.reversed()));
        int links = 0;
        while (!names.isEmpty()) {
            String name = names.poll();
            if (name.equals("..") && parents.size() > 1) {
                parents.pop();
            }
            if (name.isEmpty() || name.equals(".") || name.equals("..")) {
                continue;
            }
            List<Path> found = child(parents.peek(), name);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            Path top = found.getFirst();
            if (Files.isSymbolicLink(top) && links++ < MOST_LINKS) {
                Path target = Files.readSymbolicLink(top);
                List.of(target.toString().split("/")).reversed().forEach(names::addFirst);
                while (target.isAbsolute() && parents.size() > 1) {
                    parents.pop();
                }
            } else if (Files.isDirectory(top, NOFOLLOW_LINKS)) {
                parents.push(found);
            } else {
                // A whiteout is a device file.
                return Optional.of(top).filter(file -> names.isEmpty() && Files.isRegularFile(file, NOFOLLOW_LINKS));
            }
        }
        return Optional.empty();
    }

    /// The highest entry of that name, with the lower directories that show through it.
    private static List<Path> child(List<Path> parents, String name) {
        List<Path> found = new ArrayList<>();
        for (Path parent : parents) {
            Path entry = parent.resolve(name);
            if (!Files.exists(entry, NOFOLLOW_LINKS)) {
                continue;
            }
            if (!Files.isDirectory(entry, NOFOLLOW_LINKS)) {
                return found.isEmpty() ? List.of(entry) : found;
            }
            if (!found.isEmpty() && ExtendedAttributes.has(found.getLast(), OPAQUE)) {
                break;
            }
            found.add(entry);
        }
        return found;
    }
}
