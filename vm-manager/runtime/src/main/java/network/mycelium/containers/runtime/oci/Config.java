package network.mycelium.containers.runtime.oci;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.cgroup.Cgroups;
import network.mycelium.containers.runtime.device.Device;
import network.mycelium.containers.runtime.device.HostDevices;
import network.mycelium.containers.runtime.namespace.UserNamespace;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.node.command.Json;

/// Writes `config.json`: namespaces, limits, and what a container must not see of its machine.
public final class Config {
    /// Where the root file system is mounted, beside `config.json`.
    public static final String ROOT = "root";

    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final long PERIOD = 100_000;
    private static final long LEAST_QUOTA = 1_000;

    /// What tells of the machine or controls it.
    private static final List<String> MASKED = List.of(
            "/proc/acpi",
            "/proc/asound",
            "/proc/interrupts",
            "/proc/kcore",
            "/proc/keys",
            "/proc/latency_stats",
            "/proc/sched_debug",
            "/proc/scsi",
            "/proc/timer_list",
            "/proc/timer_stats",
            "/sys/devices/virtual/powercap",
            "/sys/firmware");

    private static final List<String> READ_ONLY =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

    private final ContainerSpec spec;
    private final Confinement confinement;
    private final User user;

    public Config(ContainerSpec spec, Confinement confinement) throws RuntimeFault {
        this.spec = spec;
        this.confinement = confinement;
        this.user = User.find(spec.user(), spec.layers());
    }

    /// @param group as [Cgroups] names it
    public String container(Cgroups cgroups, String group, HostDevices machine) throws RuntimeFault {
        List<Device> devices = machine.nodes(spec.limits().devices());
        var linux = new LinkedHashMap<String, Object>();
        linux.put("namespaces", namespaces(cgroups.unified()));
        linux.put("cgroupsPath", group);
        linux.put("resources", resources(cgroups, devices));
        linux.put("devices", devices.stream().map(Device::node).toList());
        linux.put("sysctl", new Sysctls(spec).byRunc());
        linux.put("maskedPaths", MASKED);
        linux.put("readonlyPaths", READ_ONLY);
        confinement.labels().ifPresent(labels -> linux.put("mountLabel", labels.file()));
        if (spec.security().seccomp()) {
            linux.put("seccomp", Seccomp.profile(spec.limits().devices()));
        }
        if (spec.security().userNamespace()) {
            linux.put("uidMappings", UserNamespace.mappings());
            linux.put("gidMappings", UserNamespace.mappings());
        }
        List<String> command = spec.options().init() ? InitProgram.around(spec.command()) : spec.command();
        return Json.write(Map.of(
                "ociVersion",
                "1.0.2",
                "hostname",
                hostname(),
                "root",
                Map.of("path", root(), "readonly", spec.security().readOnlyRoot()),
                "process",
                process(user, command, spec.environment(), spec.directory()),
                "mounts",
                ContainerMounts.of(spec),
                "linux",
                linux));
    }

    private String root() {
        return spec.security().userNamespace() ? UserNamespace.ROOT_MOUNT.toString() : ROOT;
    }

    private String hostname() {
        return spec.hostname().orElse(spec.id());
    }

    /// A further program, as `runc exec --process` reads it.
    public String exec(ExecSpec what) throws RuntimeFault {
        User whose = what.user().isEmpty() ? user : User.find(what.user(), spec.layers());
        var environment = new TreeMap<>(spec.environment());
        what.terminal().ifPresent(size -> environment.put("TERM", "xterm"));
        environment.putAll(what.environment());
        String directory = what.directory().isEmpty() ? spec.directory() : what.directory();
        Map<String, Object> process = process(whose, what.command(), environment, directory);
        what.terminal().ifPresent(size -> {
            process.put("terminal", true);
            process.put("consoleSize", Map.of("width", size.columns(), "height", size.rows()));
        });
        return Json.write(process);
    }

    private Map<String, Object> process(
            User whose, List<String> command, Map<String, String> environment, String directory) {
        var variables = new TreeMap<>(Map.of("PATH", PATH, "HOME", whose.home(), "HOSTNAME", hostname()));
        variables.putAll(environment);
        Set<String> rights = spec.security().capabilities();
        Map<String, Object> process = new LinkedHashMap<>(Map.of(
                "user",
                Map.of("uid", whose.uid(), "gid", whose.gid(), "additionalGids", whose.groups()),
                "args",
                command,
                "env",
                variables.entrySet().stream()
                        .map(one -> one.getKey() + "=" + one.getValue())
                        .toList(),
                "cwd",
                directory.isEmpty() ? "/" : directory,
                "noNewPrivileges",
                !spec.options().newPrivileges(),
                "rlimits",
                rlimits(),
                "capabilities",
                Map.of("bounding", rights, "permitted", rights, "effective", rights)));
        confinement.profile().ifPresent(name -> process.put("apparmorProfile", name));
        confinement.labels().ifPresent(labels -> process.put("selinuxLabel", labels.process()));
        return process;
    }

    /// The kernel's "unlimited" is -1 as an unsigned number.
    private List<Map<String, Object>> rlimits() {
        return spec.options().ulimits().entrySet().stream()
                .map(limit -> Map.<String, Object>of(
                        "type", "RLIMIT_" + limit.getKey().toUpperCase(Locale.ROOT),
                        "soft",
                                new BigInteger(
                                        Long.toUnsignedString(limit.getValue().soft())),
                        "hard",
                                new BigInteger(
                                        Long.toUnsignedString(limit.getValue().hard()))))
                .toList();
    }

    private List<Map<String, Object>> namespaces(boolean unified) {
        var names = new ArrayList<Map<String, Object>>();
        Stream.of("pid", "ipc", "uts", "mount").forEach(type -> names.add(Map.of("type", type)));
        if (spec.foreignNetwork().isEmpty()) {
            names.add(spec.networkNamespace()
                    .map(path -> Map.<String, Object>of("type", "network", "path", path))
                    .orElse(Map.of("type", "network")));
        }
        if (unified) {
            names.add(Map.of("type", "cgroup"));
        }
        if (spec.security().userNamespace()) {
            names.add(Map.of("type", "user"));
        }
        return names;
    }

    private Map<String, Object> resources(Cgroups cgroups, List<Device> devices) {
        Limits limits = spec.limits();
        var resources = new LinkedHashMap<String, Object>();
        var allowed = new ArrayList<Map<String, Object>>();
        allowed.add(Map.of("allow", false, "access", "rwm"));
        devices.forEach(device -> allowed.add(device.permission()));
        resources.put("devices", allowed);
        List<String> missing = cgroups.missing();
        if (limits.memoryBytes() > 0 && !missing.contains("memory")) {
            resources.put(
                    "memory",
                    cgroups.limitsSwap()
                            ? Map.of("limit", limits.memoryBytes(), "swap", limits.memoryBytes())
                            : Map.of("limit", limits.memoryBytes()));
        }
        if (limits.processors() > 0 && !missing.contains("cpu")) {
            long quota = Math.max(LEAST_QUOTA, Math.round(limits.processors() * PERIOD));
            resources.put("cpu", Map.of("period", PERIOD, "quota", quota));
        }
        if (limits.pids() > 0 && !missing.contains("pids")) {
            resources.put("pids", Map.of("limit", limits.pids()));
        }
        return resources;
    }
}
