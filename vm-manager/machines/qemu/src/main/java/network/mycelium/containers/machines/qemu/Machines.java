package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.program.QemuSandbox;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.CommandLine;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.machines.qemu.spec.Uefi;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Event;
import network.mycelium.containers.runtime.Runtime;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.files.FileTrees;
import network.mycelium.ram.GuestHost;
import network.mycelium.ram.Standby;
import network.mycelium.support.thread.Uninterruptible;

/// The virtual machines of this node. Thread-safe.
public final class Machines implements GuestHost {
    /// A container with this label is a machine; it says which.
    static final String LABEL = "machine";

    private static final System.Logger LOG = System.getLogger(Machines.class.getName());
    /// For QEMU itself, with the code that it translated.
    private static final long OVERHEAD = 256L << 20;

    /// The machine type `virt` always has two flash chips of up to 64 MiB, which QEMU keeps in memory.
    private static final long FLASH = 128L << 20;

    private static final int THREADS = 256;
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Runtime runtime;
    private final Path folder;
    private final Qemu qemu;
    private final Host host;
    private final Map<String, VirtualMachine> machines = new ConcurrentHashMap<>();
    private final List<Consumer<MachineEvent>> listeners = new CopyOnWriteArrayList<>();

    /// @param runtime in whose containers they run
    /// @param folder for their sockets, as `/run/mycelium/machines`: short, and of no use after a reboot
    public Machines(Runtime runtime, Path folder, Qemu qemu, Host host) {
        this.runtime = runtime;
        this.folder = folder;
        this.qemu = qemu;
        this.host = host;
        runtime.listen(this::hear);
    }

    /// Tells what happens to machines by themselves, on a thread that must not be held up.
    public void listen(Consumer<MachineEvent> listener) {
        listeners.add(listener);
    }

    /// Returns when it has begun to start.
    ///
    /// @throws IOException in one line for people, if it cannot be had here
    public VirtualMachine start(MachineSpec spec) throws IOException {
        QemuProcess qemuProcess = build(Description.of(spec, qemu), false);
        VirtualMachine machine = run(qemuProcess);
        boolean done = false;
        try {
            qemuProcess.devices.runs();
            done = true;
            return machine;
        } finally {
            if (!done) {
                machine.remove();
            }
        }
    }

    /// Resumes a VM from a [VirtualMachine#snapshot], as if no time had passed. Its [Host] supplies the disk, which
    /// must
    /// be that of the snapshot.
    public VirtualMachine restore(Snapshot snapshot) throws IOException {
        return snapshot.restore(this);
    }

    /// @throws IOException in one line for people, if this node's QEMU does not make the machine of a snapshot
    public void check(Snapshot snapshot) throws IOException {
        snapshot.description().with(qemu);
        SnapshotChecksums.verify(snapshot.folder());
    }

    public Qemu qemu() {
        return qemu;
    }

    /// One that runs, or is about to start again.
    public Optional<VirtualMachine> find(String name) {
        return Optional.ofNullable(machines.get(name));
    }

    @Override
    public Standby standby(String name, byte[] description) throws IOException {
        Description wanted = Description.read(description);
        // First, because another node wrote the machine type, which may have no version.
        wanted.with(qemu);
        wanted.requireResumable();
        return waiting(name, description);
    }

    Waiting waiting(String name, byte[] description) throws IOException {
        Description wanted = Description.read(description);
        if (!wanted.spec().name().equals(name)) {
            throw new IOException("This describes " + wanted.spec().name() + ", and not " + name);
        }
        return new Waiting(build(wanted, true), this::run);
    }

    /// Takes over a machine that runs since before this process.
    public VirtualMachine adopt(String name) throws IOException {
        for (Container container : runtime.found()) {
            String label = container.labels().get(LABEL);
            if (label != null && container.id().equals(name)) {
                return adopt(container, Description.read(label.getBytes(StandardCharsets.UTF_8)));
            }
        }
        throw new IOException(name + " no longer runs");
    }

    private VirtualMachine adopt(Container container, Description description) throws IOException {
        MachineSpec spec = description.spec();
        var sockets = new Sockets(folder.resolve(spec.name()));
        if (Files.exists(sockets.waiting())) {
            throw new IOException("it waits for an incoming migration that was abandoned");
        }
        Devices devices = host.devices(description, host.boot(spec), sockets);
        VirtualMachine machine = run(new QemuProcess(description, sockets, container, devices, events(spec.name())));
        boolean done = false;
        try {
            machine.wake();
            devices.runs();
            done = true;
            return machine;
        } finally {
            if (!done) {
                machine.leave();
            }
        }
    }

    private VirtualMachine run(QemuProcess qemuProcess) {
        var machine = new VirtualMachine(
                qemuProcess,
                host.deployment(qemuProcess.description.spec()),
                () -> machines.remove(qemuProcess.name()));
        machines.put(qemuProcess.name(), machine);
        return machine;
    }

    /// @param waits for a state, instead of starting
    private QemuProcess build(Description description, boolean waits) throws IOException {
        MachineSpec spec = description.spec();
        Qemu its = description.with(qemu);
        var sockets = new Sockets(folder.resolve(spec.name()));
        Boot boot = host.boot(spec);
        Optional<Uefi> uefi = Uefi.isUsed(its.platform(), spec.hardware(), boot)
                ? Optional.of(Uefi.find(its.platform()))
                : Optional.empty();
        if (runtime.containers().stream().anyMatch(other -> other.id().equals(spec.name()))) {
            throw new IOException("A container or VM named " + spec.name() + " already exists");
        }
        FileTrees.delete(sockets.folder());
        Files.createDirectories(sockets.folder());
        if (waits) {
            Files.createFile(sockets.waiting());
        }
        if (spec.cloudInit().isPresent()) {
            CloudInit init = spec.cloudInit().get();
            Hardware hardware = spec.hardware();
            Files.write(
                    sockets.seed(),
                    hardware.isLegacy() ? init.disk(spec.name()) : init.disk(spec.name(), hardware.hostname()));
        }
        Devices devices = host.devices(description, boot, sockets);
        QemuProcess qemuProcess;
        try {
            var container = QemuSandbox.of(
                            spec.name(),
                            folder,
                            CommandLine.of(its, spec, boot, uefi),
                            mounts(sockets, boot),
                            limits(spec, its))
                    .labels(Map.of(LABEL, description.text()))
                    .input();
            host.shape(spec, container);
            qemuProcess = new QemuProcess(
                    description, sockets, runtime.start(container.build()), devices, events(spec.name()));
        } catch (RuntimeFault | IOException e) {
            Uninterruptible.cleanUp(() -> {
                devices.close();
                devices.remove();
                FileTrees.delete(sockets.folder());
            });
            throw new IOException(e.getMessage(), e);
        }
        try {
            qemuProcess.monitor();
            return qemuProcess;
        } catch (IOException e) {
            qemuProcess.remove();
            throw e;
        }
    }

    private List<Mount> mounts(Sockets sockets, Boot boot) {
        var mounts = new ArrayList<>(List.of(
                new Mount(sockets.folder(), Sockets.INSIDE.folder().toString(), false, false),
                Mount.inMemory(CommandLine.MEMORY.getParent().toString())));
        boot.kernel().ifPresent(file -> mounts.add(new Mount(file, CommandLine.KERNEL.toString(), true, false)));
        boot.initramfs().ifPresent(file -> mounts.add(new Mount(file, CommandLine.INITRAMFS.toString(), true, false)));
        host.library().ifPresent(file -> mounts.add(new Mount(file, CommandLine.LIBRARY.toString(), true, false)));
        return mounts;
    }

    private Limits limits(MachineSpec spec, Qemu its) {
        var devices = new ArrayList<String>();
        if (!its.accelerator().equals(Qemu.TRANSLATION)) {
            devices.add("/dev/kvm");
        }
        if (host.library().isPresent() && Files.exists(Path.of("/dev/userfaultfd"))) {
            devices.add("/dev/userfaultfd");
        }
        long overhead = OVERHEAD + (its.platform() == GuestPlatform.AMD64 ? 0 : FLASH);
        // Half a CPU is for QEMU itself, so that it responds while the guest is busy.
        return new Limits(spec.memoryBytes() + overhead, spec.processors() + 0.5, THREADS, devices);
    }

    private java.util.function.BiConsumer<String, Map<String, Object>> events(String name) {
        return (event, data) -> {
            switch (event) {
                case "GUEST_PANICKED" -> tell(new MachineEvent(name, MachineEvent.Kind.PANICKED, ""));
                case "SHUTDOWN" ->
                    tell(new MachineEvent(
                            name, MachineEvent.Kind.SHUT_DOWN, String.valueOf(data.getOrDefault("reason", ""))));
                case "BLOCK_IO_ERROR" -> {
                    tell(new MachineEvent(
                            name, MachineEvent.Kind.DISK_FAILED, String.valueOf(data.getOrDefault("reason", ""))));
                    Thread.ofVirtual().name("machine-" + name).start(() -> tryAgain(name));
                }
                default -> LOG.log(System.Logger.Level.DEBUG, "{0}: {1}", name, event);
            }
        };
    }

    private void tryAgain(String name) {
        LockSupport.parkNanos(RETRY.toNanos());
        VirtualMachine machine = machines.get(name);
        try {
            if (machine != null
                    && "io-error"
                            .equals(machine.qemuProcess()
                                    .call("query-status", Map.of())
                                    .get("status"))) {
                machine.resume();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        }
    }

    private void hear(Event event) {
        VirtualMachine machine = machines.get(event.container());
        if (machine == null) {
            return;
        }
        switch (event.kind()) {
            case ENDED -> tell(new MachineEvent(machine.name(), MachineEvent.Kind.ENDED, event.detail()));
            // Somebody has to hear what happens to it.
            case RESTARTED ->
                Thread.ofVirtual().name("machine-" + machine.name()).start(() -> listenAgain(machine));
            default -> LOG.log(System.Logger.Level.DEBUG, "{0}: {1}", machine.name(), event.kind());
        }
    }

    private static void listenAgain(VirtualMachine machine) {
        try {
            machine.qemuProcess().monitor();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        }
    }

    private void tell(MachineEvent event) {
        LOG.log(System.Logger.Level.INFO, "{0}: {1} {2}", event.machine(), event.kind(), event.detail());
        listeners.forEach(listener -> listener.accept(event));
    }
}
