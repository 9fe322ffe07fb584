package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.containers.runtime.cgroup.Cgroups;
import network.mycelium.containers.runtime.device.HostDevices;
import network.mycelium.files.FileTrees;

/// What all containers of a node share: the location of their files and cgroups, and how their supervisors start.
///
/// @param home what stays on the disk
/// @param state what is of this boot
/// @param scope has the cgroups; without one they are at the root
public record ContainerHost(
        Path home,
        Path state,
        Settings settings,
        Runc runc,
        Cgroups cgroups,
        Optional<SystemdScope> scope,
        SecurityModules modules,
        HostDevices devices) {
    /// For programs that do next to nothing.
    public static final Duration QUICK = Duration.ofSeconds(30);

    static final String CONTAINERS = "containers";
    static final String SINGLE_RUNS = "once";

    private static final Duration TO_DIE = Duration.ofSeconds(10);
    private static final long LOOK = Duration.ofMillis(20).toNanos();
    private static final String SCRIPT = "supervisor.sh";
    private static final String GROUP_PREFIX = "mycelium-";

    public static ContainerHost at(Path home, Settings settings) throws IOException {
        Path whole = home.toAbsolutePath().normalize();
        // Nodes on one machine keep apart by their homes.
        String name = HexFormat.of().toHexDigits(whole.toString().hashCode());
        Path state = Folders.secret(settings.state().toAbsolutePath().resolve(name));
        Selinux selinux = SecurityModules.OF_HOST.selinux();
        var runc = new Runc(settings.runc(), state.resolve("runc"), selinux.launcher());
        Cgroups cgroups = Cgroups.ofMachine();
        Optional<SystemdScope> scope =
                selinux.permitsScopes() ? SystemdScope.ofHost(cgroups, GROUP_PREFIX + name) : Optional.empty();
        var machine = new ContainerHost(
                whole, state, settings, runc, cgroups, scope, SecurityModules.OF_HOST, new HostDevices());
        Folders.secret(whole);
        Folders.secret(machine.containers());
        try (InputStream script = ContainerHost.class.getResourceAsStream(SCRIPT)) {
            Path next = state.resolve(SCRIPT + ".new");
            Files.write(next, script.readAllBytes());
            // Supervisors of an earlier process read on in the file that they began with.
            Files.move(next, state.resolve(SCRIPT), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        }
        return machine;
    }

    /// The same, which runs containers by another program.
    public ContainerHost with(String program) {
        var other = new Runc(program, runc.root(), runc.launcher());
        return new ContainerHost(home, state, settings, other, cgroups, scope, modules, devices);
    }

    /// Names the limits and the confinement that this host does not give containers.
    public Optional<String> warning() {
        return Stream.of(cgroups.warning(), modules.warning())
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + "; " + second);
    }

    /// Of which containers there are files, whether of this boot or an earlier one.
    public Set<String> known() throws IOException {
        var ids = new TreeSet<String>();
        for (Path folder : List.of(containers(), home.resolve("containers"))) {
            Folders.within(folder).stream()
                    .filter(Files::isDirectory)
                    .forEach(one -> ids.add(one.getFileName().toString()));
        }
        return ids;
    }

    public Path containers() {
        return state.resolve(CONTAINERS);
    }

    /// Has a directory for each container that runs once.
    public Path singleRuns() {
        return state.resolve(SINGLE_RUNS);
    }

    public Path logs() {
        return home.resolve("logs");
    }

    public ContainerPaths place(String id) {
        return new ContainerPaths(
                containers().resolve(id), home.resolve("containers").resolve(id), logs().resolve(id));
    }

    /// The cgroup of all containers, or of one. Names with a dot do not belong to a container.
    public String group(String id) {
        String all = scope.map(SystemdScope::group).orElse("/" + GROUP_PREFIX + state.getFileName());
        return id.isEmpty() ? all : all + "/" + id;
    }

    /// Removes the logs of containers that went long ago.
    public void forgetLogs(Set<String> living) throws IOException {
        var old = new ArrayList<>(Folders.within(logs()));
        old.removeIf(log -> living.contains(log.getFileName().toString()));
        old.sort(Comparator.comparingLong(log -> log.toFile().lastModified()));
        for (Path log : old.subList(0, Math.max(0, old.size() - settings.oldLogs()))) {
            FileTrees.delete(log);
        }
    }

    /// Removes what is left when no container is.
    public void remove() throws RuntimeFault {
        remove(TO_DIE);
    }

    /// Another node may have the same groups, whose home has the same path on a file system of its own. What it runs
    /// there holds them, and is not waited for.
    ///
    /// @param longest that processes may take to die
    void remove(Duration longest) throws RuntimeFault {
        scope.ifPresent(SystemdScope::stop);
        try {
            long end = System.nanoTime() + longest.toNanos();
            boolean dying = endRest();
            while (!(cgroups.remove(group(".node")) && cgroups.remove(group(""))) && dying && System.nanoTime() < end) {
                LockSupport.parkNanos(LOOK);
                dying = endRest();
            }
            FileTrees.delete(state);
        } catch (IOException e) {
            throw new RuntimeFault("Cannot remove leftover container state in " + state + ": " + e.getMessage(), e);
        }
    }

    /// What killed scripts were waiting for: it would end by itself within a second, which a node that ends may lack.
    ///
    /// @return whether there was any; processes of other containers are not seen from within one
    private boolean endRest() throws IOException {
        boolean any = false;
        for (Path folder : cgroups.services(group(".node"))) {
            Path processes = folder.resolve("cgroup.procs");
            for (String process : Files.exists(processes) ? Files.readAllLines(processes) : List.<String>of()) {
                long pid = Long.parseLong(process);
                any |= pid > 0;
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
        return any;
    }

    /// What the watchdog wrote last: another text each second.
    public String beat() {
        try {
            return Files.readString(containers().resolve("beat"));
        } catch (IOException e) {
            // It has not begun.
            return "";
        }
    }

    public Usage usage(String id) {
        String group = group(id);
        Path memory = cgroups.folder("memory", group);
        Path processor = cgroups.folder("cpuacct", group);
        long processes = Cgroups.number(cgroups.folder("pids", group).resolve("pids.current"), "");
        return cgroups.unified()
                ? new Usage(
                        Cgroups.number(memory.resolve("memory.current"), ""),
                        Duration.ofNanos(1000 * Cgroups.number(processor.resolve("cpu.stat"), "usage_usec")),
                        processes,
                        Cgroups.number(memory.resolve("memory.events"), "oom_kill"))
                : new Usage(
                        Cgroups.number(memory.resolve("memory.usage_in_bytes"), ""),
                        Duration.ofNanos(Cgroups.number(processor.resolve("cpuacct.usage"), "")),
                        processes,
                        Cgroups.number(memory.resolve("memory.oom_control"), "oom_kill"));
    }

    /// The most memory that a container has used, in bytes; 0 with cgroup v2 before Linux 5.19.
    public long peakMemory(String id) {
        String file = cgroups.unified() ? "memory.peak" : "memory.max_usage_in_bytes";
        return Cgroups.number(cgroups.folder("memory", group(id)).resolve(file), "");
    }

    /// Starts the script in a session of its own, so that a terminal's signals do not reach it.
    ///
    /// @param what `run` or `watch`
    public Process supervise(String what, Path folder, Map<String, String> more) throws IOException {
        return supervisor(what, folder, more)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(Path.of("/dev/null").toFile())
                .redirectError(folder.resolve("supervisor.log").toFile())
                .start();
    }

    /// Prepares the script's process, with pipes as its standard streams.
    public ProcessBuilder supervisor(String what, Path folder, Map<String, String> more) throws IOException {
        if (scope.isPresent()) {
            String own = cgroups.folder("", group(".node")).toString();
            scope.get().start(List.of("sh", state.resolve(SCRIPT).toString(), "hold", own));
        }
        var builder = new ProcessBuilder(command(what, folder));
        Map<String, String> environment = builder.environment();
        String path = environment.getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        environment.clear();
        environment.putAll(more);
        environment.putAll(Map.of(
                "PATH",
                path,
                "RUNC",
                runc.program(),
                "LAUNCHER",
                String.join(" ", runc.launcher()),
                "RUNC_ROOT",
                runc.root().toString(),
                "LOG_BYTES",
                Long.toString(settings.logBytes()),
                "LOG_FILES",
                Integer.toString(settings.logFiles()),
                "NODE",
                Long.toString(ProcessHandle.current().pid()),
                "LIBMOUNT_FORCE_MOUNT2",
                "always",
                "SERVICE_GROUPS",
                cgroups.services(group(".node")).stream().map(Path::toString).collect(Collectors.joining(" "))));
        return builder;
    }

    /// The supervisor processes of a directory, including those of an earlier node process. The script's subshells
    /// have the same name.
    public List<ProcessHandle> supervisors(String what, Path folder) {
        List<String> wanted = List.of("sh", state.resolve(SCRIPT).toString(), what, folder.toString());
        return ProcessHandle.allProcesses()
                .filter(process -> words(process).equals(wanted))
                .toList();
    }

    /// In a mount namespace of its own, so that its mounts go with it, whatever happens.
    private List<String> command(String what, Path folder) {
        String script = state.resolve(SCRIPT).toString();
        return List.of("setsid", "unshare", "--mount", "--propagation", "slave", "sh", script, what, folder.toString());
    }

    private static List<String> words(ProcessHandle process) {
        try {
            String line = Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), "cmdline"), StandardCharsets.ISO_8859_1);
            return List.of(line.split("\0"));
        } catch (IOException e) {
            // It has just ended.
            return List.of();
        }
    }
}
