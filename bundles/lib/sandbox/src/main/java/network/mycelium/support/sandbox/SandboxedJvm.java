package network.mycelium.support.sandbox;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.support.process.ChildJvm;

/// A child JVM in a cgroup of its own, whose main method enters a [Confinement]. It also runs where the host lacks
/// parts of the sandbox; [Sandbox#status] names them.
public class SandboxedJvm extends ChildJvm {
    private static final List<String> OPTIONS = List.of("--enable-native-access=ALL-UNNAMED");

    private final Sandbox sandbox;
    private final Limits limits;
    private final WorkerCgroup cgroup;

    /// @param memoryBytes for the whole process, with its heap
    /// @param milliCpus thousandths of a CPU
    /// @param shared whether [Sandbox#limitShared] applies too
    public record Limits(long heapBytes, long memoryBytes, long milliCpus, boolean shared) {
        /// Limits that the process shares with no other.
        public Limits(long heapBytes, long memoryBytes, long milliCpus) {
            this(heapBytes, memoryBytes, milliCpus, false);
        }
    }

    /// Starts the process. The first call begins with [#awaitConfinement].
    ///
    /// @param arguments further JVM options, the main class and its arguments
    /// @param environment the only variables that it gets, apart from the locale
    @SuppressWarnings("this-escape") // It calls only final methods.
    public SandboxedJvm(Sandbox sandbox, Limits limits, List<String> arguments, Map<String, String> environment)
            throws IOException {
        CgroupTrees trees = CgroupTrees.ofThisProcess();
        Optional<WorkerCgroup> group = limits.shared() ? Optional.of(sandbox.shared()) : Optional.empty();
        super(
                sandbox.name,
                limits.heapBytes(),
                Stream.concat(OPTIONS.stream(), arguments.stream()).toList(),
                environment);
        this.sandbox = sandbox;
        this.limits = limits;
        cgroup = new WorkerCgroup(trees, pid(), group);
        sandbox.track(cgroup, pid());
    }

    /// Limits the process, and reads what [Confinement#enter] wrote. The CPU limit starts only then, so that a small
    /// one does not delay the start, unless the capacity is shared.
    public final void awaitConfinement(DataInputStream in) throws IOException {
        cgroup.limitMemory(limits.memoryBytes());
        cgroup.limitThreads();
        if (limits.shared()) {
            cgroup.limitCpu(limits.milliCpus());
        }
        String user = in.readUTF();
        String filter = in.readUTF();
        cgroup.limitCpu(limits.milliCpus());
        Map<Protection, String> missing = cgroup.missing();
        missing.put(Protection.USER, user);
        missing.put(Protection.FILTER, filter);
        missing.values().removeIf(String::isEmpty);
        // The limits of a process that has died fail for that reason alone.
        if (isAlive()) {
            sandbox.report(missing);
        }
    }

    /// After a failed call: whether the kernel killed the process at its memory limit.
    public final boolean exceededMemory() {
        return cgroup.exceededMemory();
    }

    /// After a failed call: whether the kernel killed the process for lack of memory, and its own limit was not
    /// reached.
    public final boolean exceededSharedMemory() {
        return limits.shared() && cgroup.killedForMemory() && !cgroup.exceededMemory();
    }
}
