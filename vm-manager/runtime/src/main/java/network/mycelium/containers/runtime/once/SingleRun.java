package network.mycelium.containers.runtime.once;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.containers.run.ContainerExit;
import network.mycelium.containers.run.ContainerExit.Limit;
import network.mycelium.containers.run.ContainerRun;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.containers.runtime.oci.Config;
import network.mycelium.containers.runtime.oci.Confinement;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.supervise.ContainerHost;
import network.mycelium.containers.runtime.supervise.ContainerPaths;
import network.mycelium.containers.runtime.supervise.Folders;
import network.mycelium.files.FileTrees;
import network.mycelium.support.thread.Uninterruptible;

/// One container that runs once, under `supervisor.sh once`. The supervisor removes the container when its standard
/// input ends, which the kernel also causes if the node is killed. [#close] is thread-safe.
public final class SingleRun implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SingleRun.class.getName());
    private static final int KILLED = 137;
    private static final int MAX_PROCESSES = 4096;
    /// A multiple of every page size.
    private static final long MARGIN = 64 << 10;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);

    private final ContainerHost machine;
    private final ContainerRun run;
    private final ContainerSpec spec;
    private final ContainerPaths paths;
    private final AtomicReference<Limit> exceeded = new AtomicReference<>();
    /// For kernels that record no peak.
    private final AtomicLong sampledMemory = new AtomicLong();

    private volatile Process supervisor;
    private volatile boolean closed;

    /// @param program has the image's layers, command, environment, user and directory
    /// @throws IllegalArgumentException if the container has no command
    public SingleRun(ContainerHost machine, Builder program, ContainerRun run) {
        this.machine = machine;
        this.run = run;
        this.paths = paths(machine, program.build().id());
        var mounts = new ArrayList<Mount>();
        mounts.add(new Mount(paths.state().resolve("inputs"), "/in", true, false));
        run.inputs().forEach((name, source) -> mounts.add(new Mount(source, "/in/" + name, true, false)));
        mounts.add(new Mount(paths.state().resolve("out"), "/out", false, false));
        ContainerRun.Limits limits = run.limits();
        this.spec = program.mounts(mounts)
                .limits(new Limits(limits.memoryBytes(), limits.milliCpus() / 1000.0, MAX_PROCESSES, List.of()))
                .build();
    }

    private static ContainerPaths paths(ContainerHost machine, String id) {
        Path state = machine.singleRuns().resolve(id);
        return new ContainerPaths(state, state.resolve("own"), state.resolve("own"));
    }

    /// Removes the containers whose supervisors were killed together with an earlier node process.
    public static void removeLeftovers(ContainerHost machine) throws IOException, RuntimeFault {
        for (Path state : Folders.within(machine.singleRuns())) {
            machine.supervisors("once", state).forEach(ProcessHandle::destroyForcibly);
            remove(machine, state.getFileName().toString());
        }
    }

    private static void remove(ContainerHost machine, String id) throws IOException, RuntimeFault {
        machine.runc().delete(id);
        machine.cgroups().remove(machine.group(id));
        FileTrees.delete(paths(machine, id).state());
    }

    /// Runs the container, as [network.mycelium.containers.run.ContainerRunner#run] describes.
    ///
    /// @throws RuntimeFault if the host did not start the container
    public ContainerExit run(OutputStream standardOutput, OutputStream standardError)
            throws RuntimeFault, IOException, InterruptedException {
        long begin = System.nanoTime();
        start();
        Thread monitor = Thread.ofVirtual().name("container " + spec.id()).start(() -> monitor(begin));
        try (var relay = new OutputRelay()) {
            relay.add(supervisor.getInputStream(), standardOutput);
            relay.add(supervisor.getErrorStream(), standardError);
            relay.transfer(run.limits().outputBytes(), () -> kill(Limit.OUTPUT));
        } finally {
            monitor.interrupt();
        }
        return exit(Duration.ofNanos(System.nanoTime() - begin));
    }

    private synchronized void start() throws RuntimeFault, IOException {
        requireOpen();
        try {
            // Looks up the image's user.
            var _ = new Config(spec, Confinement.NONE);
        } catch (RuntimeFault e) {
            throw new IllegalArgumentException(e.getMessage() + ".", e);
        }
        Files.createDirectory(Folders.secret(paths.state()).resolve("out"));
        createMountPoints(Files.createDirectory(paths.state().resolve("inputs")));
        paths.prepare(spec, machine);
        paths.relabel(spec, machine);
        var variables = new HashMap<>(ContainerPaths.layers(spec));
        variables.put("ROOT_OPTIONS", spec.limits().tmpfsSize());
        // The root takes an inode, and one more entry shows that the program exceeded the limit.
        variables.put("OUT_OPTIONS", "size=" + outCapacity() + ",nr_inodes=" + (ContainerExit.MAX_ENTRIES + 2));
        supervisor = machine.supervisor("once", paths.state(), variables).start();
    }

    private void createMountPoints(Path directory) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (Map.Entry<String, Path> input : run.inputs().entrySet()) {
            var kind = Files.readAttributes(input.getValue(), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (kind.isDirectory()) {
                Files.createDirectory(directory.resolve(input.getKey()));
            } else if (kind.isRegularFile()) {
                Files.createFile(directory.resolve(input.getKey()));
            } else {
                // A mount would resolve a symbolic link on the host.
                throw new IllegalArgumentException("The input " + input.getKey() + " is not a file or a directory.");
            }
        }
    }

    /// With the margin, a full `/out` is always above the limit.
    private long outCapacity() {
        return Math.min(run.limits().fileBytes(), Long.MAX_VALUE / 2) + MARGIN;
    }

    /// `/out` is mounted only in the supervisor's namespace.
    private Path out() {
        return Path.of("/proc", Long.toString(supervisor.pid()), "cwd", "out");
    }

    private void monitor(long begin) {
        try {
            while (supervisor.isAlive()) {
                Duration left = run.limits().time().minusNanos(System.nanoTime() - begin);
                if (!left.isPositive()) {
                    kill(Limit.TIME);
                }
                Thread.sleep(left.isPositive() && left.compareTo(CHECK_INTERVAL) < 0 ? left : CHECK_INTERVAL);
                if (paths.has("pid")) {
                    checkUsage();
                }
            }
            // Without its supervisor, nothing else would end the container.
            close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Usage checkUsage() {
        Usage usage = machine.usage(spec.id());
        sampledMemory.accumulateAndGet(usage.memoryBytes(), Math::max);
        if (usage.outOfMemory() > 0) {
            kill(Limit.MEMORY);
        }
        var out = out().toFile();
        if (out.getTotalSpace() - out.getFreeSpace() >= outCapacity()) {
            kill(Limit.FILE_BYTES);
        }
        return usage;
    }

    private void kill(Limit limit) {
        if (exceeded.compareAndSet(null, limit)) {
            try {
                supervisor.getOutputStream().write('\n');
                supervisor.getOutputStream().flush();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The supervisor is already removing the container", e);
            }
        }
    }

    private ContainerExit exit(Duration elapsed) throws RuntimeFault, IOException, InterruptedException {
        requireOpen();
        Usage usage = checkUsage();
        if (!paths.has("pid") && exceeded.get() == null) {
            throw startFailure();
        }
        String code = paths.read("code");
        // A process that still ran could replace a file with a link during the copy.
        if (code.isEmpty() || !paths.read("freezer/cgroup.procs").isEmpty()) {
            throw new IOException("The container's supervisor was killed.");
        }
        Optional<Limit> limit = Optional.ofNullable(exceeded.get());
        List<String> skipped = List.of();
        if (limit.isEmpty()) {
            OutputCollector files = OutputCollector.scan(out(), run.limits().fileBytes());
            limit = files.exceeded();
            if (limit.isEmpty()) {
                files.copyTo(run.output());
                skipped = files.skipped();
            }
        }
        long memory = Math.max(sampledMemory.get(), machine.peakMemory(spec.id()));
        requireOpen();
        int exitCode = limit.isPresent() ? KILLED : Integer.parseInt(code);
        return new ContainerExit(exitCode, limit, usage.processorTime(), elapsed, memory, skipped);
    }

    private RuntimeFault startFailure() {
        String fault = paths.fault();
        int program = fault.indexOf("exec: ");
        if (program >= 0) {
            throw new IllegalArgumentException(
                    "The image cannot run " + fault.substring(program + "exec: ".length()) + ".");
        }
        return new RuntimeFault("The container did not start: " + (fault.isEmpty() ? "runc gave no reason" : fault));
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("The container was removed before it ended.");
        }
    }

    /// Kills and removes the container, and waits for that even if the thread is interrupted.
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            Uninterruptible.run("container-removal", this::remove);
        }
    }

    private void remove() throws InterruptedException {
        try {
            if (supervisor != null) {
                endSupervisor();
            }
            remove(machine, spec.id());
        } catch (IOException | RuntimeFault e) {
            LOG.log(Level.WARNING, "The container {0} was not removed: {1}", spec.id(), e.getMessage());
        }
    }

    private void endSupervisor() throws InterruptedException {
        try {
            supervisor.getOutputStream().close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The supervisor has already ended", e);
        }
        if (!supervisor.waitFor(REMOVAL_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            supervisor.destroyForcibly();
        }
    }
}
