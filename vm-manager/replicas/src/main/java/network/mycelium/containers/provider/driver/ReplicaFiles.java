package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Sandbox;
import network.mycelium.containers.network.bridge.Attachment;
import network.mycelium.containers.network.dns.DnsSettings;
import network.mycelium.containers.runtime.session.VolumeEntry;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.supervise.Folders;
import network.mycelium.containers.secrets.Mounts;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.files.FileTrees;

/// The files that the containers of one replica share until it stops: those that resolve names, memory volumes, and
/// the mount points of subPaths.
record ReplicaFiles(Path directory) implements AutoCloseable {
    private static final Path HOST_RESOLVER = Path.of("/etc/resolv.conf");
    private static final String SUB_PATHS = "sub-paths";
    private static final int DNS = 53;
    /// musl ignores a longer `search` line.
    private static final int LONGEST_LINE = 254;

    static ReplicaFiles of(Path home, String id) {
        return new ReplicaFiles(home.resolve("names").resolve(id));
    }

    /// Removes the files of replicas that exited while the node was down.
    static void keepOnly(Path home, Collection<String> ids) throws IOException {
        for (Path directory : Folders.within(home.resolve("names"))) {
            if (!ids.contains(directory.getFileName().toString())) {
                new ReplicaFiles(directory).close();
            }
        }
    }

    /// `/etc/resolv.conf`, `/etc/hosts` and `/etc/hostname`, which are writable as under Docker.
    List<Mount> names(Deployment deployment, int number, Attachment place, String domain) throws IOException {
        String resolver = new DnsSettings(new InetSocketAddress(place.gateway(), DNS), domain, List.of())
                .resolvConf(deployment.namespace());
        String host = Files.exists(HOST_RESOLVER) ? Files.readString(HOST_RESOLVER, StandardCharsets.ISO_8859_1) : "";
        Map<String, String> files = Map.of(
                "resolv.conf", withSearchDomains(resolver, host),
                "hosts", fullName(deployment, number, place, domain) + hosts(deployment, number, place),
                "hostname", Specs.hostname(deployment, number) + "\n");
        Files.createDirectories(directory);
        List<Mount> mounts = new ArrayList<>();
        for (var file : files.entrySet()) {
            Path path = Files.writeString(directory.resolve(file.getKey()), file.getValue());
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r--r--"));
            mounts.add(new Mount(
                    path, "/etc/" + file.getKey(), deployment.security().readOnly(), false));
        }
        return mounts;
    }

    /// `hostname -f` prints the first name on the first line with the host name.
    private static String fullName(Deployment deployment, int number, Attachment place, String domain) {
        String subdomain = deployment.setup().subdomain();
        return subdomain.isEmpty()
                ? ""
                : "%1$s %2$s.%3$s.%4$s.svc.%5$s %2$s\n"
                        .formatted(
                                place.own().getHostAddress(),
                                Specs.hostname(deployment, number),
                                subdomain,
                                deployment.namespace(),
                                domain);
    }

    static String hosts(Deployment deployment, int number, Attachment place) {
        var text = new StringBuilder("""
                127.0.0.1 localhost
                ::1 localhost ip6-localhost ip6-loopback
                """);
        deployment.pod().sandbox().extraHosts().forEach((name, address) -> {
            boolean isGateway = address.equals(Sandbox.HOST_GATEWAY);
            text.append("%s %s\n".formatted(isGateway ? place.gateway().getHostAddress() : address, name));
        });
        String hostname = Specs.hostname(deployment, number);
        String alias = hostname.contains(".") ? " " + hostname.substring(0, hostname.indexOf('.')) : "";
        return text + "%s %s%s\n".formatted(place.own().getHostAddress(), hostname, alias);
    }

    /// Appends the host's search domains to the `search` line, as far as they fit.
    static String withSearchDomains(String resolver, String host) {
        // The last of these lines counts.
        List<String> domains = host.lines()
                .map(line -> List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+")))
                .filter(words -> List.of("search", "domain").contains(words.getFirst()))
                .reduce((_, later) -> later)
                .map(words -> words.subList(1, words.size()))
                .orElse(List.of());
        var text = new StringBuilder();
        for (String line : resolver.lines().toList()) {
            List<String> words = new ArrayList<>(List.of(line.split(" ")));
            for (String domain : line.startsWith("search ") ? domains : List.<String>of()) {
                boolean fits = String.join(" ", words).length() + domain.length() < LONGEST_LINE;
                if (fits && !domain.equals(".") && !words.contains(domain)) {
                    words.add(domain);
                }
            }
            text.append(String.join(" ", words)).append('\n');
        }
        return text.toString();
    }

    /// The directory of a named memory volume, which is mounted at its first use.
    ///
    /// @param size a mount option
    Path memoryVolume(String name, String size) throws IOException {
        Path volume = Files.createDirectories(directory.resolve("volumes").resolve(name));
        if (!Mounts.isPoint(volume)) {
            Tool.run(List.of(
                    "mount", "-t", "tmpfs", "-o", size + ",mode=1777,nosuid,nodev", "tmpfs", volume.toString()));
        }
        return volume;
    }

    /// The directory of a memory volume that is on the disk instead. The host's users cannot reach what is in it.
    Path diskVolume(String name) throws IOException {
        Path volume = Folders.secret(directory.resolve("scratch")).resolve(name);
        if (!Files.exists(volume)) {
            Files.setPosixFilePermissions(Files.createDirectory(volume), PosixFilePermissions.fromString("rwxrwxrwx"));
        }
        return volume;
    }

    /// Mounts a part of a volume where no container can replace it, because each restart resolves the path again.
    ///
    /// @param name the same for the same mount of this replica
    Path subPath(String name, Mount volume, String path, boolean create) throws IOException {
        Path point = Files.createDirectories(directory.resolve(SUB_PATHS)).resolve(name);
        if (Folders.within(point.getParent()).contains(point)) {
            release(point);
        }
        try (VolumeEntry entry = VolumeEntry.open(volume.source(), path, create)) {
            if (Files.isDirectory(entry.path())) {
                Files.createDirectory(point);
            } else {
                Files.createFile(point);
            }
            Tool.run(
                    List.of("mount", "--no-canonicalize", "--bind", entry.path().toString(), point.toString()));
        }
        return point;
    }

    /// A point that is still mounted cannot be deleted, so no later step removes the volume's files.
    private static void release(Path point) throws IOException {
        try {
            Tool.run(List.of("umount", "--lazy", "--no-canonicalize", point.toString()));
        } catch (IOException e) {
            System.getLogger(ReplicaFiles.class.getName())
                    .log(Level.DEBUG, "{0} is not mounted: {1}", point, e.getMessage());
        }
        Files.delete(point);
    }

    @Override
    public void close() throws IOException {
        for (Path point : Folders.within(directory.resolve(SUB_PATHS))) {
            release(point);
        }
        for (Path volume : Folders.within(directory.resolve("volumes"))) {
            if (Mounts.isPoint(volume)) {
                Mounts.unmount(volume);
            }
        }
        FileTrees.delete(directory);
    }
}
