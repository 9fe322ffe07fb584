package network.mycelium.containers.runtime.oci;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;

/// What is mounted in a container: what every program expects of Linux, then what the spec wants.
final class Mounts {
    private static final List<Map<String, Object>> USUAL = List.of(
            mount("proc", "proc", "/proc", "nosuid", "noexec", "nodev"),
            mount("tmpfs", "tmpfs", "/dev", "nosuid", "strictatime", "mode=755", "size=65536k"),
            mount(
                    "devpts",
                    "devpts",
                    "/dev/pts",
                    "nosuid",
                    "noexec",
                    "newinstance",
                    "ptmxmode=0666",
                    "mode=0620",
                    "gid=5"),
            mount("mqueue", "mqueue", "/dev/mqueue", "nosuid", "noexec", "nodev"));

    private Mounts() {}

    static List<Map<String, Object>> of(ContainerSpec spec) throws RuntimeFault {
        var all = new ArrayList<>(USUAL);
        String shm = "size=" + spec.options().shmBytes();
        all.add(mount("tmpfs", "shm", "/dev/shm", "nosuid", "noexec", "nodev", "mode=1777", shm));
        if (spec.options().init()) {
            all.add(mount("none", InitProgram.find().toString(), InitProgram.TARGET, "bind", "nosuid", "nodev", "ro"));
        }
        if (spec.security().userNamespace()) {
            // The kernel mounts a new one only for who owns the network that it shows.
            all.add(mount("none", "/sys", "/sys", "rbind", "nosuid", "noexec", "nodev", "ro"));
        } else {
            all.add(mount("sysfs", "sysfs", "/sys", "nosuid", "noexec", "nodev", "ro"));
            all.add(mount("cgroup", "cgroup", "/sys/fs/cgroup", "nosuid", "noexec", "nodev", "relatime", "ro"));
        }
        for (Mount wanted : spec.mounts()) {
            String access = wanted.readOnly() ? "ro" : "rw";
            if (wanted.inMemory()) {
                String size = spec.limits().tmpfsSize();
                all.add(mount("tmpfs", "tmpfs", wanted.target(), "nosuid", "nodev", "mode=1777", size, access));
            } else {
                String source = wanted.source().toAbsolutePath().toString();
                all.add(mount("none", source, wanted.target(), "rbind", "rprivate", "nosuid", "nodev", access));
            }
        }
        return all;
    }

    private static Map<String, Object> mount(String type, String source, String target, String... options) {
        return Map.of("type", type, "source", source, "destination", target, "options", List.of(options));
    }
}
