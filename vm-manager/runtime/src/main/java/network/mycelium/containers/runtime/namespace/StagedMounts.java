package network.mycelium.containers.runtime.namespace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;

/// Puts ID-mapped mounts of a container's layers and volumes into its supervisor's [UserNamespace#STAGE]. Neither
/// runc 1.1 nor `mount` before util-linux 2.39 can create them.
public final class StagedMounts implements AutoCloseable {
    private final Path supervisor;
    private final Path directory;
    private final Linux.Descriptor users;
    private final Map<Path, Linux.Descriptor> mounts = new LinkedHashMap<>();

    private StagedMounts(long supervisor, Path directory) throws IOException {
        this.directory = directory;
        this.supervisor = Path.of("/proc", Long.toString(supervisor));
        this.users = UserNamespace.open();
    }

    /// @param directory of the container
    /// @param supervisor a process that has mounted an empty file system at the stage
    public static void stage(ContainerSpec spec, Path directory, long supervisor) throws IOException {
        try (var staged = new StagedMounts(supervisor, directory)) {
            for (int i = 0; i < spec.layers().size(); i++) {
                if (!staged.add(spec.layers().get(i), UserNamespace.layer(i))) {
                    throw new IOException("a user namespace requires Linux 5.19, and a node home on a file system with"
                            + " ID-mapped mounts, such as ext4, XFS or Btrfs");
                }
            }
            List<Mount> wanted = spec.mounts();
            for (int i = 0; i < wanted.size(); i++) {
                if (!wanted.get(i).inMemory() && !staged.add(wanted.get(i).source(), UserNamespace.mount(i))) {
                    requireOpenToAll(wanted.get(i));
                }
            }
            staged.attach();
        }
    }

    /// @return whether its IDs are mapped
    private boolean add(Path source, Path target) throws IOException {
        Linux.Descriptor mount = Linux.detachedMount(source.toAbsolutePath());
        mounts.put(directory.resolve(target), mount);
        Path mountPoint = supervisor.resolve("cwd").resolve(target);
        if (Files.isDirectory(source)) {
            Files.createDirectory(mountPoint);
        } else {
            Files.createFile(mountPoint);
        }
        try {
            Linux.change(mount, Linux.ID_MAPPED, users);
            return true;
        } catch (IOException _) {
            // FUSE and NFS cannot, nor can tmpfs before Linux 6.3.
            Linux.change(mount, 0, users);
            return false;
        }
    }

    /// Without a mapping, all files belong to nobody. Only the files in memory are few enough to check them all.
    private static void requireOpenToAll(Mount mount) throws IOException {
        String type = Files.getFileStore(mount.source()).type();
        var right = mount.readOnly() ? PosixFilePermission.OTHERS_READ : PosixFilePermission.OTHERS_WRITE;
        int depth = mount.readOnly() && type.equals("tmpfs") ? Integer.MAX_VALUE : 0;
        try (Stream<Path> files = Files.walk(mount.source().toRealPath(), depth)) {
            for (Path file : files.filter(Files::exists).toList()) {
                if (!Files.getPosixFilePermissions(file).contains(right)) {
                    throw new IOException(("%s is not open to all users, and this kernel cannot map the owners of"
                                    + " %s into a user namespace; %s")
                            .formatted(
                                    mount.target(),
                                    type,
                                    type.equals("tmpfs") ? "use Linux 6.3, or the mode 0444" : "use a volume"));
                }
            }
        }
    }

    private void attach() throws IOException {
        NamespaceThread.run(supervisor.resolve("ns/mnt"), () -> {
            for (Map.Entry<Path, Linux.Descriptor> mount : mounts.entrySet()) {
                Linux.attach(mount.getValue(), mount.getKey());
            }
            return mounts;
        });
    }

    @Override
    public void close() throws IOException {
        for (Linux.Descriptor mount : mounts.values()) {
            mount.close();
        }
        users.close();
    }
}
