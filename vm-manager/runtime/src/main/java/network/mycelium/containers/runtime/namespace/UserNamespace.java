package network.mycelium.containers.runtime.namespace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The user namespace of containers. Their users and groups are a range of the host's IDs that owns nothing.
///
/// Files keep their owners on disk, because the container sees them through ID-mapped mounts.
public final class UserNamespace {
    /// The host's ID of a container's root.
    public static final int ROOT = 1 << 30;

    /// Where a supervisor has those mounts, in its own mount namespace; relative to the container's directory.
    public static final Path STAGE = Path.of("stage");

    /// Where it mounts the root file system, because the container's root cannot enter the node's directories. Every
    /// host has this one, and neither runc nor a container needs its content.
    public static final Path ROOT_MOUNT = Path.of("/sys/firmware");

    private static final int SIZE = 1 << 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private UserNamespace() {}

    /// For `uidMappings` and `gidMappings` of `config.json`.
    public static List<Map<String, Integer>> mappings() {
        return List.of(Map.of("containerID", 0, "hostID", ROOT, "size", SIZE));
    }

    /// The host's ID of a container's user or group; the last of the range for one beyond it.
    public static long onHost(long id) {
        return ROOT + Math.min(id, SIZE - 1);
    }

    public static Path layer(int index) {
        return STAGE.resolve("layer-" + index);
    }

    public static Path mount(int index) {
        return STAGE.resolve("mount-" + index);
    }

    /// The host's ID of root in the namespace of a process.
    public static int rootOf(long pid) throws IOException {
        String[] first = Files.readString(Path.of("/proc", Long.toString(pid), "uid_map"))
                .strip()
                .split("\\s+", 3);
        return Integer.parseInt(first[1]);
    }

    public static void own(Path file, int id) throws IOException {
        Files.setAttribute(file, "unix:uid", id, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:gid", id, LinkOption.NOFOLLOW_LINKS);
    }

    /// A namespace that describes the mapping of mounts. It also maps the host's root, which otherwise could not create
    /// a file through them.
    static Linux.Descriptor open() throws IOException {
        Process holder = new ProcessBuilder("unshare", "--user", "sh", "-c", "echo; read -r _")
                .redirectErrorStream(true)
                .start();
        try {
            String said = FirstLine.of(holder, "unshare", TIMEOUT).orElse("unshare ended without a reason");
            if (!said.isEmpty()) {
                throw new IOException("this host does not permit user namespaces: " + said);
            }
            Path process = Path.of("/proc", Long.toString(holder.pid()));
            for (String map : List.of("uid_map", "gid_map")) {
                Files.writeString(process.resolve(map), "0 %d %d\n%2$d 0 1\n".formatted(ROOT, SIZE));
            }
            return Linux.open(process.resolve("ns/user"));
        } finally {
            holder.destroyForcibly();
        }
    }
}
