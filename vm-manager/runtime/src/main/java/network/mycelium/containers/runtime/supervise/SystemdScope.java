package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.cgroup.Cgroups;

/// The transient unit whose cgroup systemd delegates to a node's containers and their supervisors. It is apart from the
/// node's service, so it outlives a crash of that. Thread-safe.
public final class SystemdScope {
    private static final System.Logger LOG = System.getLogger(SystemdScope.class.getName());
    private static final Path FIRST_PROCESS = Path.of("/proc/1/cgroup");

    private final Cgroups cgroups;
    private final String unit;

    private SystemdScope(Cgroups cgroups, String name) {
        this.cgroups = cgroups;
        this.unit = name + ".scope";
    }

    static Optional<SystemdScope> ofHost(Cgroups cgroups, String name) throws IOException {
        return of(cgroups, name, Files.exists(FIRST_PROCESS) ? Files.readAllLines(FIRST_PROCESS) : List.of());
    }

    /// Empty unless systemd manages this tree of cgroup v2. Containers that an earlier release left running keep their
    /// cgroup at the root, until the node stops them all.
    ///
    /// @param first the cgroups of process 1
    static Optional<SystemdScope> of(Cgroups cgroups, String name, List<String> first) {
        boolean isManaged = cgroups.there() && cgroups.unified() && first.contains("0::/init.scope");
        return isManaged && !Files.exists(cgroups.folder("", "/" + name))
                ? Optional.of(new SystemdScope(cgroups, name))
                : Optional.empty();
    }

    String group() {
        return "/system.slice/" + unit;
    }

    /// Starts the unit, unless it runs.
    ///
    /// @param holder leaves a process behind, because a scope ends with its last one
    synchronized void start(List<String> holder) throws IOException {
        Path directory = cgroups.folder("", group());
        if (Cgroups.number(directory.resolve("cgroup.events"), "populated") == 1) {
            return;
        }
        if (Files.exists(directory)) {
            // Its name is taken until systemd has noticed that it is empty.
            stop();
        }
        var command = new ArrayList<>(List.of(
                "systemd-run",
                "--quiet",
                "--scope",
                "--collect",
                "--unit=" + unit,
                "--slice=system.slice",
                "--description=Containers of a Mycelium node",
                "--property=Delegate=yes",
                "--property=TasksMax=infinity",
                "--property=TimeoutStopSec=10",
                // At shutdown the node stops its containers, in their order and before their volumes.
                "--property=DefaultDependencies=no"));
        command.addAll(holder);
        try {
            Runc.run(command, ContainerHost.QUICK);
        } catch (RuntimeFault e) {
            throw new IOException("systemd did not start the unit " + unit + ": " + e.getMessage(), e);
        }
    }

    /// Ends its processes. systemd then removes its cgroups.
    synchronized void stop() {
        if (Files.exists(cgroups.folder("", group()))) {
            try {
                Runc.run(List.of("systemctl", "stop", unit), ContainerHost.QUICK);
            } catch (RuntimeFault e) {
                LOG.log(Level.WARNING, "The unit {0} was not stopped: {1}", unit, e.getMessage());
            }
        }
    }
}
