package network.mycelium.containers.images.unpack;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.files.FileTrees;

/// The files of one layer while it is unpacked. Names are looked up as by a program whose root is the layer: no link
/// and no name leads out. Nobody else writes there. Threading: one thread.
final class Tree {
    static final String OPAQUE = "trusted.overlay.opaque";
    private static final int MAX_LINKS = 40;

    private final Path root;
    private final int maxFolders;
    /// The existing directories with their modification times, by path from the root. The root's path is empty.
    private final Map<String, Long> folders = new HashMap<>();

    /// The directories that have no entry of their own.
    private final Set<String> implied = new TreeSet<>();
    /// The directories in which nothing of the lower layers is visible.
    private final Set<String> opaque = new HashSet<>();

    private final LowerLayers lower;

    Tree(Path root, int maxFolders, LowerLayers lower) {
        this.lower = lower;
        this.root = root;
        this.maxFolders = maxFolders;
        folders.put("", 0L);
    }

    /// Whether nothing of the layers below is to be seen.
    boolean isOpaque() {
        return opaque.contains("");
    }

    List<String> implied() {
        return implied.stream().filter(folders::containsKey).toList();
    }

    /// A name in its parts.
    static List<String> parts(String name) throws ImageFault {
        List<String> parts = Stream.of(name.split("/"))
                .filter(part -> !part.isEmpty() && !".".equals(part))
                .toList();
        if (parts.contains("..")) {
            throw new ImageFault("The layer has the name \"%s\", which leads out of it.".formatted(name));
        }
        return parts;
    }

    /// The path for a new entry. Creates its parent directories.
    ///
    /// @param parts not empty
    String place(List<String> parts) throws IOException {
        String folder = String.join("/", parts.subList(0, parts.size() - 1));
        return below(folders.containsKey(folder) ? folder : walk(folder), parts.getLast());
    }

    Path path(String place) {
        return root.resolve(place);
    }

    private static String below(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }

    private static String above(String place) {
        return place.substring(0, Math.max(0, place.lastIndexOf('/')));
    }

    private String walk(String name) throws IOException {
        Deque<String> ahead = new ArrayDeque<>(List.of(name.split("/")));
        String at = "";
        int links = 0;
        while (!ahead.isEmpty()) {
            String part = ahead.pop();
            if (part.isEmpty() || ".".equals(part)) {
                continue;
            }
            if ("..".equals(part)) {
                if (at.isEmpty()) {
                    throw new ImageFault(
                            "The layer has a file in \"%s\", where a link leads out of the layer.".formatted(name));
                }
                at = above(at);
                continue;
            }
            String next = below(at, part);
            if (folders.containsKey(next)) {
                at = next;
                continue;
            }
            Optional<Path> there = visible(next);
            if (there.filter(Files::isSymbolicLink).isPresent()) {
                if (++links > MAX_LINKS) {
                    throw new ImageFault("The layer has links in \"%s\" that lead in circles.".formatted(name));
                }
                String target = Files.readSymbolicLink(there.get()).toString();
                at = target.startsWith("/") ? "" : at;
                List<String> parts = List.of(target.split("/"));
                parts.reversed().forEach(ahead::push);
            } else {
                imply(next, there.filter(Files::isDirectory));
                at = next;
            }
        }
        return at;
    }

    /// What this layer has at a place, or else the lower ones.
    private Optional<Path> visible(String place) throws IOException {
        if (Files.exists(path(place), LinkOption.NOFOLLOW_LINKS)) {
            return Optional.of(path(place));
        }
        String folder = place;
        do {
            folder = above(folder);
            if (opaque.contains(folder)) {
                return Optional.empty();
            }
        } while (!folder.isEmpty());
        return lower.find(place);
    }

    /// Overlayfs shows the owner and mode of the topmost directory, so it repeats those of the lower one.
    private void imply(String place, Optional<Path> inherited) throws IOException {
        folder(place);
        implied.add(place);
        Map<String, Object> permissions =
                inherited.isPresent() ? LowerLayers.permissions(inherited.get()) : Map.of("mode", 0755);
        for (String name : List.of("uid", "gid", "mode")) {
            if (permissions.containsKey(name)) {
                Files.setAttribute(path(place), "unix:" + name, permissions.get(name));
            }
        }
    }

    /// Creates a directory if it does not exist.
    void folder(String place) throws IOException {
        implied.remove(place);
        if (folders.containsKey(place)) {
            return;
        }
        if (folders.size() >= maxFolders) {
            throw new ImageFault("The layer has more than %d directories.".formatted(maxFolders));
        }
        boolean hid = isHidden(place);
        make(place, Files::createDirectory);
        folders.put(place, 0L);
        if (hid) {
            hideBelow(place);
        }
    }

    /// What is made at a place.
    @FunctionalInterface
    interface Making {
        /// @throws FileAlreadyExistsException if something is there
        void at(Path path) throws IOException;
    }

    /// Makes something, in place of what an earlier entry made there.
    void make(String place, Making making) throws IOException {
        try {
            making.at(path(place));
        } catch (FileAlreadyExistsException e) {
            remove(place);
            making.at(path(place));
        }
    }

    private void remove(String place) throws IOException {
        if (folders.containsKey(place)) {
            folders.keySet().removeIf(other -> other.equals(place) || other.startsWith(place + "/"));
        }
        FileTrees.delete(path(place));
    }

    /// What the layers below have there is gone. What this one has there stays.
    void hide(String place) throws IOException {
        if (folders.containsKey(place)) {
            hideBelow(place);
        } else if (!Files.exists(path(place), LinkOption.NOFOLLOW_LINKS)) {
            FileSyscalls.make(path(place), FileSyscalls.WHITEOUT, 0);
        }
    }

    /// Hides the content that lower layers have in a directory.
    void hideBelow(String folder) throws IOException {
        opaque.add(folder);
        // Overlayfs always merges the roots, so the code that stacks the layers must omit the lower ones.
        if (!folder.isEmpty() && !FileSyscalls.attribute(path(folder), OPAQUE, new byte[] {'y'})) {
            throw new ImageFault("The file system of %s does not support extended attributes, which layers require."
                    .formatted(root));
        }
    }

    private boolean isHidden(String place) throws IOException {
        try {
            return Files.readAttributes(path(place), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .isOther();
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    void changed(String folder, long seconds) {
        folders.replace(folder, seconds);
    }

    /// Restores the modification times of directories, which creating their files has changed.
    void finish() throws IOException {
        for (var folder : folders.entrySet()) {
            Files.setLastModifiedTime(path(folder.getKey()), FileTime.fromMillis(folder.getValue() * 1000));
        }
    }
}
