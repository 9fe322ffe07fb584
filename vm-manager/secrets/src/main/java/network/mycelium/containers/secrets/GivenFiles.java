package network.mycelium.containers.secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.files.FileTrees;

/// The files that are injected into one container. Those below `/run/` are mounted as directories, each of which is
/// updated atomically while the container runs. Others are bind-mounted one by one, because their directories contain
/// files of the image; a running container sees them as they were at its start. Not thread-safe.
public final class GivenFiles {
    private static final String HOT = "/run/";
    /// No name in it begins with two dots.
    private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.)[^/\\p{Cntrl}]{1,255})+");

    /// Something to be mounted, read-only.
    ///
    /// @param target where the container sees it
    public record Place(Path source, String target) {}

    /// What became of files that were already there.
    public enum Change {
        NONE,
        /// The container has them.
        REPLACED,
        /// The container sees some of them after its next start.
        TO_RESTART
    }

    private final Path folder;

    /// @param folder in a [MemoryFolder], of this container alone
    public GivenFiles(Path folder) {
        this.folder = folder;
    }

    /// @param files by where the container sees them: absolute paths
    /// @throws IOException if a path is none, or there is no room
    public Change replace(Map<String, byte[]> files) throws IOException {
        for (String path : files.keySet()) {
            if (!PATH.matcher(path).matches()) {
                throw new IOException("Invalid name for a file in a container: " + path);
            }
        }
        boolean replaced = false;
        boolean toRestart = false;
        for (var each : folders(files).entrySet()) {
            replaced |= new VersionedFolder(source(each.getKey())).replace(each.getValue());
        }
        for (var file : files.entrySet()) {
            if (!isHot(file.getKey())) {
                toRestart |= write(source(file.getKey()), file.getValue());
            }
        }
        return toRestart ? Change.TO_RESTART : replaced ? Change.REPLACED : Change.NONE;
    }

    private static boolean write(Path file, byte[] content) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return false;
        }
        Files.createDirectories(file.getParent());
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.deleteIfExists(next);
        VersionedFolder.open(Files.write(next, content), "r--r--r--");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    /// By directory, then by name.
    private static Map<String, Map<String, byte[]>> folders(Map<String, byte[]> files) {
        Map<String, Map<String, byte[]>> folders = new TreeMap<>();
        files.forEach((path, content) -> {
            if (isHot(path)) {
                int end = path.lastIndexOf('/');
                folders.computeIfAbsent(path.substring(0, end), f -> new HashMap<>())
                        .put(path.substring(end + 1), content);
            }
        });
        return folders;
    }

    private static boolean isHot(String path) {
        return path.startsWith(HOT) && path.indexOf('/', HOT.length()) > 0;
    }

    /// No name of a container's file is a path here.
    private Path source(String target) {
        return folder.resolve(target.substring(1).replace("%", "%25").replace("/", "%2F"));
    }

    /// @param targets as they were given to [#replace]
    public List<Place> places(Iterable<String> targets) {
        Map<String, Place> places = new TreeMap<>();
        for (String target : targets) {
            String shown = isHot(target) ? target.substring(0, target.lastIndexOf('/')) : target;
            places.put(shown, new Place(source(shown), shown));
        }
        return List.copyOf(places.values());
    }

    /// Of a container that is gone.
    public void remove() throws IOException {
        FileTrees.delete(folder);
    }
}
