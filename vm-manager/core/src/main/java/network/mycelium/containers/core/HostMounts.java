package network.mycelium.containers.core;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which host paths of a deployment have data, and so bind it to nodes.
public final class HostMounts {
    /// What every host has of its own, with all below it. No container stores data there.
    private static final List<String> OF_EVERY_HOST = List.of("""
            /proc /sys /etc/localtime /etc/timezone /etc/machine-id /etc/os-release /etc/ssl/certs /lib/modules
            /usr/lib/modules /usr/share/zoneinfo /run/docker.sock /run/containerd /run/podman /run/dbus /run/systemd
            /run/udev /dev/null /dev/zero /dev/random /dev/urandom /dev/log /dev/fuse /dev/kvm /dev/net/tun /dev/dri""".split("\\s+"));
    /// A node's inventory has names of 256 characters.
    private static final int LONGEST = 200;

    private HostMounts() {}

    /// Its normalised paths with data, and whether it writes to each. None if it runs on every node.
    public static SortedMap<String, Boolean> of(Deployment deployment) {
        SortedMap<String, Boolean> paths = new TreeMap<>();
        for (Volume volume : deployment.volumes()) {
            if (hasData(volume) && deployment.replicas() != Deployment.EVERYWHERE) {
                paths.merge(normalized(volume.source()), !volume.readOnly(), Boolean::logicalOr);
            }
        }
        return Collections.unmodifiableSortedMap(paths);
    }

    /// Those that it writes to, which pin each replica to the node where it first ran.
    public static List<String> written(Deployment deployment) {
        return of(deployment).entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Those that it writes to if it runs on every node.
    public static List<String> writtenEverywhere(Deployment deployment) {
        return deployment.volumes().stream()
                .filter(volume ->
                        deployment.replicas() == Deployment.EVERYWHERE && hasData(volume) && !volume.readOnly())
                .map(volume -> normalized(volume.source()))
                .distinct()
                .toList();
    }

    private static boolean hasData(Volume volume) {
        return volume.kind() == Volume.Kind.HOST && volume.options().pin() && mayHaveData(volume.source());
    }

    public static boolean mayHaveData(String source) {
        String path = (normalized(source) + "/").replaceFirst("^/var/run/", "/run/");
        return OF_EVERY_HOST.stream().noneMatch(one -> path.startsWith(one + "/"));
    }

    /// Without empty names and `.`. A very long path stands for its parent.
    public static String normalized(String source) {
        String path = Stream.of(source.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/", "/", ""));
        return path.length() <= LONGEST ? path : path.substring(0, Math.max(1, path.lastIndexOf('/', LONGEST)));
    }
}
