package network.mycelium.containers.runtime.oci;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.namespace.UserNamespace;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;

/// What is mounted in a container: what every program expects of Linux, then what the spec wants.
final class ContainerMounts {
    private static final String KERNEL = System.getProperty("os.version");

    /// The versions of Linux before 5.12.
    private static final Pattern WITHOUT_RRO = Pattern.compile("[34]\\.|5\\.(\\d|1[01])\\b");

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

    private ContainerMounts() {}

    static List<Map<String, Object>> of(ContainerSpec spec) throws RuntimeFault {
        var all = new ArrayList<>(USUAL);
        String shm = "size=" + spec.options().shmBytes();
        all.add(mount("tmpfs", "shm", "/dev/shm", "nosuid", "noexec", "nodev", "mode=1777", shm));
        if (spec.options().init()) {
            all.add(mount("none", InitProgram.find().toString(), InitProgram.TARGET, "bind", "nosuid", "nodev", "ro"));
        }
        boolean isStaged = spec.security().userNamespace();
        if (isStaged) {
            // The kernel mounts a new one only for who owns the network that it shows, so the supervisor does.
            String sys = UserNamespace.STAGE.resolve("sys").toString();
            all.add(mount("none", sys, "/sys", "bind", "nosuid", "noexec", "nodev", "ro"));
        } else {
            all.add(mount("sysfs", "sysfs", "/sys", "nosuid", "noexec", "nodev", "ro"));
        }
        all.add(mount("cgroup", "cgroup", "/sys/fs/cgroup", "nosuid", "noexec", "nodev", "relatime", "ro"));
        for (int i = 0; i < spec.mounts().size(); i++) {
            Mount wanted = spec.mounts().get(i);
            all.add(
                    wanted.inMemory()
                            ? inMemory(wanted, spec.limits().tmpfsSize())
                            : bind(
                                    wanted,
                                    isStaged
                                            ? UserNamespace.mount(i)
                                            : wanted.source().toAbsolutePath(),
                                    KERNEL));
        }
        return all;
    }

    private static Map<String, Object> inMemory(Mount wanted, String size) {
        String access = wanted.readOnly() ? "ro" : "rw";
        return mount("tmpfs", "tmpfs", wanted.target(), "nosuid", "nodev", "mode=1777", size, access);
    }

    /// `ro` alone leaves the mounts below a directory writable. An older kernel cannot change that, so they are
    /// omitted.
    static Map<String, Object> bind(Mount wanted, Path source, String kernel) {
        var options = new ArrayList<>(List.of("rprivate", "nosuid", "nodev", wanted.readOnly() ? "ro" : "rw"));
        if (!wanted.readOnly()) {
            options.add("rbind");
        } else {
            options.addAll(WITHOUT_RRO.matcher(kernel).lookingAt() ? List.of("bind") : List.of("rbind", "rro"));
        }
        return mount("none", source.toString(), wanted.target(), options.toArray(String[]::new));
    }

    private static Map<String, Object> mount(String type, String source, String target, String... options) {
        return Map.of("type", type, "source", source, "destination", target, "options", List.of(options));
    }
}
