package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.oci.ExtendedAttributes;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;

/// The SELinux labels of what a container mounts. The node relabels its own files, and never a host path.
///
/// @param shared the file label without categories, which every container may use
record MountLabels(ContainerHost machine, String shared) {
    /// Where the containers' home is in a node's.
    private static final Path IN_NODE = Path.of("state/containers");

    static boolean hasHostPrograms(ContainerSpec spec) {
        return spec.mounts().containsAll(Mount.programs());
    }

    /// What the container could not use if it had a label, with the fix if there is one.
    Optional<String> obstacle(ContainerSpec spec) throws IOException {
        if (spec.security().userNamespace() && !spec.limits().devices().isEmpty()) {
            return Optional.of("its devices keep the host's labels in a user namespace");
        }
        for (Path source : unlabelled(spec)) {
            if (!isOwn(source)) {
                return Optional.of(
                        ("it mounts the host path %s; if only containers use that, run" + " chcon -Rt %s -l s0 %1$s")
                                .formatted(source, shared.split(":", -1)[2]));
            }
            if (!Files.isWritable(source)) {
                return Optional.of(source + " is on a read-only file system, and cannot be relabelled");
            }
        }
        return Optional.empty();
    }

    /// `chcon` follows no link, and labels a directory after its content. So an interrupted run is repeated.
    void relabel(ContainerSpec spec) throws RuntimeFault, IOException {
        for (Path source : unlabelled(spec)) {
            if (isOwn(source)) {
                Runc.run(List.of("chcon", "-RPh", shared, source.toString()), ContainerHost.QUICK);
            }
        }
    }

    /// Ignores the SELinux user, which is that of a file's creator.
    boolean isShared(Path file) {
        return ExtendedAttributes.text(file, "security.selinux")
                .filter(label -> label.endsWith(shared.substring(shared.indexOf(':'))))
                .isPresent();
    }

    private List<Path> unlabelled(ContainerSpec spec) throws IOException {
        var sources = new ArrayList<Path>();
        for (Mount mount : spec.mounts()) {
            // runc reports a missing source.
            if (!mount.inMemory() && Files.exists(mount.source())) {
                sources.add(mount.source().toRealPath());
            }
        }
        sources.removeIf(this::isShared);
        return sources;
    }

    private boolean isOwn(Path source) throws IOException {
        Path home = machine.home();
        var own = new ArrayList<>(
                List.of(home.toRealPath(), machine.settings().state().toRealPath()));
        // Jobs have their inputs there. The rest of a node's home, such as its keys, counts as a host path.
        Path dataAreas = home.resolve("../../data/bundles").normalize();
        if (home.endsWith(IN_NODE) && Files.exists(dataAreas)) {
            own.add(dataAreas.toRealPath());
        }
        return isBelow(own, source, Files.readAllLines(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1));
    }

    /// A bind mount counts as what it shows: the node binds the subPath of a host path into its home.
    ///
    /// @param mountInfo the lines of `/proc/self/mountinfo`
    static boolean isBelow(List<Path> directories, Path source, List<String> mountInfo) {
        List<Entry> mounts = mountInfo.stream().map(Entry::parse).toList();
        List<Path> origins = mounts.reversed().stream()
                .filter(mount -> mount.point().equals(source))
                .findFirst()
                .map(bind -> origins(bind, mounts, directories))
                .orElse(List.of(source));
        return origins.stream()
                .anyMatch(
                        origin -> directories.stream().anyMatch(own -> origin.startsWith(own) && !origin.equals(own)));
    }

    /// Where its files were mounted first, and where they are in the mounts that contain the directories.
    private static List<Path> origins(Entry bind, List<Entry> mounts, List<Path> directories) {
        var origins = new ArrayList<Path>();
        for (Entry mount : mounts) {
            boolean shows = mount.device().equals(bind.device()) && bind.root().startsWith(mount.root());
            if (shows && (origins.isEmpty() || directories.stream().anyMatch(own -> own.startsWith(mount.point())))) {
                origins.add(mount.point().resolve(mount.root().relativize(bind.root())));
            }
        }
        return origins;
    }

    private record Entry(String device, Path root, Path point) {
        static Entry parse(String line) {
            String[] fields = line.split(" ", 6);
            return new Entry(fields[2], path(fields[3]), path(fields[4]));
        }

        /// The kernel writes spaces and backslashes as octal escapes.
        private static Path path(String field) {
            byte[] bytes = field.translateEscapes().getBytes(StandardCharsets.ISO_8859_1);
            return Path.of(new String(bytes, StandardCharsets.UTF_8));
        }
    }
}
