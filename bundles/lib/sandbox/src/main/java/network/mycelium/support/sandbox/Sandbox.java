package network.mycelium.support.sandbox;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Tracks the [SandboxedJvm]s of one component, and what this host could apply to them. Thread-safe.
public final class Sandbox implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Sandbox.class.getName());

    /// For messages, such as `Wasm`.
    final String name;

    private final Set<WorkerCgroup> cgroups = ConcurrentHashMap.newKeySet();
    private Status status = new Status(List.of(), List.of());
    /// The parent of the shared workers' cgroups. Null until it is needed.
    private WorkerCgroup shared;

    /// The sandbox of the latest worker. Both lists are empty until one has started.
    ///
    /// @param applied such as `memory limit`
    /// @param missing such as `separate user: the node does not run as root`
    public record Status(List<String> applied, List<String> missing) {
        /// The fields of [#addTo], for a command's declaration.
        public static final String FIELDS = "sandbox:texts, sandboxMissing:texts";

        /// Adds the lists to a command's data.
        public void addTo(Map<String, Object> data) {
            data.put("sandbox", applied);
            data.put("sandboxMissing", missing);
        }

        /// Lines for a status command.
        public String text() {
            String none = missing.isEmpty() ? "not known until a worker starts" : "none";
            var text = new StringBuilder("Sandbox: ").append(applied.isEmpty() ? none : String.join(", ", applied));
            missing.forEach(part -> text.append("\nNot applied: ").append(part));
            return text.toString();
        }
    }

    /// @param name of the workers in messages, such as `Wasm`
    public Sandbox(String name) {
        this.name = name;
    }

    /// The resources that a child needs in its jar for [Confinement].
    public static List<String> childClasses() {
        return Stream.of(Confinement.class, Libc.class, SystemCallFilter.class)
                .flatMap(type -> Stream.of(type.getNestMembers()))
                .map(type -> type.getName().replace('.', '/') + ".class")
                .toList();
    }

    /// What applied to the latest worker.
    public synchronized Status status() {
        return status;
    }

    /// Limits what all workers with [shared][SandboxedJvm.Limits#shared] limits use together.
    ///
    /// @return whether both limits apply
    public boolean limitShared(long milliCpus, long memoryBytes) throws IOException {
        WorkerCgroup group = shared();
        group.limitMemory(memoryBytes);
        group.limitCpu(milliCpus);
        return group.missing().isEmpty();
    }

    /// Whether the kernel refused to lower the shared limit to this amount, because the workers use more.
    public boolean sharedExceeds(long memoryBytes) throws IOException {
        return shared().allowsMoreThan(memoryBytes);
    }

    synchronized WorkerCgroup shared() throws IOException {
        if (shared == null) {
            shared = new WorkerCgroup(CgroupTrees.ofThisProcess());
        }
        return shared;
    }

    /// Logs what is missing when that changes.
    synchronized void report(Map<Protection, String> reasons) {
        List<String> applied = new ArrayList<>();
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (Protection protection : Protection.values()) {
            if (reasons.containsKey(protection)) {
                byReason.computeIfAbsent(reasons.get(protection), _ -> new ArrayList<>())
                        .add(protection.text);
            } else {
                applied.add(protection.text);
            }
        }
        List<String> missing = byReason.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + ": " + entry.getKey())
                .toList();
        if (!missing.isEmpty() && !missing.equals(status.missing())) {
            // Only the filter keeps a worker from the node's files and the network.
            Level level = reasons.containsKey(Protection.FILTER) ? Level.WARNING : Level.INFO;
            LOG.log(level, "The sandbox of " + name + " workers lacks: " + String.join(". ", missing) + ".");
        }
        status = new Status(List.copyOf(applied), missing);
    }

    /// Removes the cgroup when the process has ended.
    @SuppressWarnings("FutureReturnValueIgnored") // The removal logs its own failures.
    void track(WorkerCgroup cgroup, long pid) {
        cgroups.add(cgroup);
        Runnable remove = () -> {
            cgroup.remove();
            cgroups.remove(cgroup);
        };
        ProcessHandle.of(pid).ifPresentOrElse(process -> process.onExit().thenRun(remove), remove);
    }

    /// Removes the remaining cgroups. The caller has closed the processes.
    @Override
    public synchronized void close() {
        cgroups.forEach(WorkerCgroup::remove);
        if (shared != null) {
            shared.remove();
        }
    }
}
