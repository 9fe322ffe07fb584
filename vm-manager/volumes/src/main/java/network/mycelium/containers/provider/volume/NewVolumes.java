package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.secrets.Mounts;
import network.mycelium.containers.secrets.Tool;

/// Fills an empty volume with what the image has at its mount point, with owners and modes, as Docker does.
final class NewVolumes {
    /// File systems make it themselves.
    private static final String NOT_CONTENT = "lost+found";
    private static final int MAX_LINKS = 40;

    private NewVolumes() {}

    /// @param mounts of the deployment's volumes
    /// @param layers of its image, the lowest first
    static void give(Deployment deployment, List<Mount> mounts, List<Path> layers) throws IOException {
        for (Volume volume : deployment.volumes()) {
            boolean own = volume.kind() == Volume.Kind.LOCAL
                    || volume.kind() == Volume.Kind.REPLICATED
                    || (volume.kind() == Volume.Kind.NETWORK && !volume.readOnly());
            for (Mount mount : mounts) {
                // The image's files at the mount point of a subPath do not belong into the volume's root.
                boolean isWhole =
                        deployment.setup().subPath("", volume.target()).isEmpty();
                if (own && isWhole && mount.target().equals(volume.target())) {
                    fill(mount, layers);
                }
            }
        }
    }

    private static void fill(Mount mount, List<Path> layers) throws IOException {
        // It exists until the copy is complete, so that an interrupted one is repeated.
        Path scratch = mount.source().resolveSibling("seed");
        String top = mount.target().replaceFirst("^/+", "").replaceFirst("/.*", "");
        boolean isInImage =
                layers.stream().anyMatch(layer -> Files.exists(layer.resolve(top), LinkOption.NOFOLLOW_LINKS));
        if (!isInImage || !(Files.exists(scratch) || isEmpty(mount.source()))) {
            return;
        }
        Path root = scratch.resolve("root");
        if (Mounts.isPoint(root)) {
            Mounts.unmount(root);
        }
        stack(layers, scratch, root);
        try {
            Optional<Path> directory = resolve(root, mount.target());
            if (directory.isPresent()) {
                Tool.run(List.of(
                        "cp",
                        "-a",
                        "--remove-destination",
                        directory.get() + "/.",
                        mount.source().toString()));
                Tool.run(List.of("sync", "-f", mount.source().toString()));
            }
        } finally {
            Mounts.unmount(root);
        }
        try (Stream<Path> entries = Files.list(scratch)) {
            for (Path entry : entries.toList()) {
                Files.delete(entry);
            }
        }
        Files.delete(scratch);
        Tool.run(List.of("sync", scratch.getParent().toString()));
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (Stream<Path> content = Files.list(folder)) {
            return content.allMatch(entry -> entry.endsWith(NOT_CONTENT));
        }
    }

    /// Mounts the image as a container would see it. Short links keep the options within the kernel's limit.
    private static void stack(List<Path> layers, Path scratch, Path root) throws IOException {
        Files.createDirectories(root);
        // Without an upper directory, overlayfs requires two lower ones.
        Files.createDirectories(scratch.resolve("empty"));
        List<String> lower = new ArrayList<>();
        for (Path layer : layers.reversed().stream().distinct().toList()) {
            Path link = scratch.resolve(Integer.toString(lower.size()));
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, layer.toAbsolutePath());
            lower.add(link.getFileName().toString());
        }
        Tool.run(List.of(
                "env",
                "--chdir=" + scratch,
                "mount",
                "-t",
                "overlay",
                "-o",
                "ro,nosuid,nodev,lowerdir=%s:empty".formatted(String.join(":", lower)),
                "overlay",
                root.toAbsolutePath().toString()));
    }

    /// Follows links as the container does, so that none leads out of the image.
    private static Optional<Path> resolve(Path root, String target) throws IOException {
        Deque<String> rest = new ArrayDeque<>(List.of(target.split("/")));
        Path at = root;
        int links = 0;
        while (!rest.isEmpty() && links <= MAX_LINKS) {
            String name = rest.poll();
            Path next = name.equals("..") && at.equals(root)
                    ? root
                    : at.resolve(name).normalize();
            if (Files.isSymbolicLink(next)) {
                Path to = Files.readSymbolicLink(next);
                List.of(to.toString().split("/")).reversed().forEach(rest::addFirst);
                at = to.isAbsolute() ? root : at;
                links++;
            } else if (Files.isDirectory(next, LinkOption.NOFOLLOW_LINKS)) {
                at = next;
            } else {
                return Optional.empty();
            }
        }
        return links > MAX_LINKS || at.equals(root) ? Optional.empty() : Optional.of(at);
    }
}
