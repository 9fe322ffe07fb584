package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.machines.qemu.Devices;
import network.mycelium.containers.machines.qemu.Host;
import network.mycelium.containers.machines.qemu.Machine;
import network.mycelium.containers.machines.qemu.Machines;
import network.mycelium.containers.machines.qemu.Snapshot;
import network.mycelium.containers.machines.qemu.image.MachineImages;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.provider.ContainerId;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.supervise.Folders;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.Replication;
import network.mycelium.ram.Standby;
import network.mycelium.spores.service.Registration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// What this node runs virtual machines with. It looks for a QEMU when the first one is wanted. Safe from any thread.
@Component(service = MachineEngine.class)
public final class MachineEngine implements Host {
    private static final Logger LOG = System.getLogger(MachineEngine.class.getName());
    private static final String SUSPENDED = "suspended";

    /// A machine that is about to run here.
    ///
    /// @param uid of its deployment
    /// @param address where it is reached, on whatever node it runs
    /// @param hostName that it is told
    /// @param diskBytes 0: as many as in its image
    /// @param token when it begins to run, greater than that of whoever ran it before
    /// @param shape what its container is beside that
    public record Wanted(
            String uid,
            InetAddress address,
            String hostName,
            long diskBytes,
            LongSupplier token,
            Consumer<Builder> shape) {}

    private final Engine engine;
    private final MachineNetwork network;
    private final MachineDisks disks;
    private final MachineSnapshots snapshots;
    private final Map<String, Wanted> wanted = new ConcurrentHashMap<>();
    private final Map<String, Unpacked> images = new ConcurrentHashMap<>();
    private final Map<String, Restoration> restorations = new ConcurrentHashMap<>();

    // Without it pages that a machine changed are found by comparison.
    @org.osgi.service.component.annotations.Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    volatile Replication replication;

    /// Guarded by this: null before the first one is wanted.
    private Machines machines;

    /// Guarded by this: those that ran before this process began, until somebody takes them over.
    private final Map<String, Machine> found = new HashMap<>();

    @Activate
    public MachineEngine(
            @org.osgi.service.component.annotations.Reference Engine engine,
            @org.osgi.service.component.annotations.Reference MachineNetwork network) {
        this.engine = engine;
        this.network = network;
        this.disks = new MachineDisks(engine.home().resolve("machines"), Instant.now());
        this.snapshots = new MachineSnapshots(engine.home().resolve("machines"), engine::snapshots);
    }

    /// What the machine of a deployment is called on all nodes. All revisions have the same, and so the same disk.
    public static String name(Deployment deployment) {
        return ContainerId.of(deployment.name(), deployment.key());
    }

    /// @throws UnfitException if no virtual machine runs on this node
    private synchronized Machines machines() throws UnfitException, InterruptedException {
        if (machines == null) {
            Engine.Parts parts = engine.parts();
            try {
                Qemu qemu = Qemu.find(engine.home().resolve("qemu"), engine.settings(), Qemu.PROGRAM);
                LOG.log(Level.INFO, "Virtual machines run by {0} with {1}", qemu.machine(), qemu.accelerator());
                machines = new Machines(parts.runtime(), sockets(), qemu, this);
            } catch (IOException e) {
                throw new UnfitException(e.getMessage(), e);
            }
        }
        return machines;
    }

    /// Short, for the sockets' sake, and another one for each node of this machine.
    private Path sockets() {
        return engine.settings()
                .state()
                .resolve("machines")
                .resolve(Integer.toHexString(engine.node().hashCode()));
    }

    /// All machines have ended, or run on for the next process.
    @Deactivate
    public synchronized void deactivate() throws IOException {
        if (machines != null && wanted.isEmpty()) {
            Folders.remove(sockets());
        }
    }

    /// Starts it; its disk is as a former machine of that name and image has left it on this node, unless it is to be
    /// [restored][#restore].
    ///
    /// @throws UnfitException if another node should run it
    /// @throws IOException in one line for people
    public Machine start(MachineSpec spec, Wanted how) throws IOException, UnfitException, InterruptedException {
        wanted.put(spec.name(), how);
        Restoration next = restorations.get(spec.name());
        if (next != null && next.begin()) {
            Optional<Machine> restored = restored(spec, next);
            if (restored.isPresent()) {
                return restored.get();
            }
            wanted.put(spec.name(), how);
        }
        return machines().start(spec);
    }

    private Optional<Machine> restored(MachineSpec spec, Restoration next) throws InterruptedException {
        try {
            next.check();
            check(spec, next.snapshot());
            Machine machine = machines().restore(next.snapshot());
            finish(spec, next);
            next.done().complete(null);
            return Optional.of(machine);
        } catch (IOException | UnfitException | RuntimeException e) {
            LOG.log(Level.WARNING, "{0} starts from its own disk: {1}", spec.name(), e.getMessage());
            finish(spec, next);
            next.done().completeExceptionally(e);
            return Optional.empty();
        }
    }

    private void finish(MachineSpec spec, Restoration next) {
        restorations.remove(spec.name(), next);
        next.told().ifPresent(Registration::close);
        try {
            Folders.remove(suspended(spec));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The memory of {0} is left on the disk: {1}", spec.name(), e.getMessage());
        }
    }

    private Path suspended(MachineSpec spec) {
        return engine.home().resolve("machines").resolve(spec.name()).resolve(SUSPENDED);
    }

    public MachineSnapshots snapshots() {
        return snapshots;
    }

    /// A machine that runs here now.
    public synchronized Optional<Machine> running(String name) {
        return Optional.ofNullable(machines)
                .flatMap(all -> all.find(name))
                .filter(there -> there.container().state() == Container.State.RUNNING);
    }

    /// Keeps this moment of a machine that runs here.
    ///
    /// @throws IOException in one line for people
    public Snapshot snapshot(String machine, String name) throws IOException {
        Machine runs = running(machine).orElseThrow(() -> new IOException("it does not run on this node now"));
        long written = runs.disk().changed().stream()
                .mapToLong(GuestDisk.Range::length)
                .sum();
        return snapshots.take(machine, name, runs.spec().memoryBytes() + written, runs::snapshot);
    }

    /// Has the next start of a machine go on from a snapshot. Until then it runs on, and its disk stays what it is.
    ///
    /// @return completes with that start; exceptionally if the machine then started from its own disk
    /// @throws IOException in one line for people, if it cannot go on from there
    public CompletableFuture<Void> restore(MachineSpec spec, String name)
            throws IOException, UnfitException, InterruptedException {
        Snapshot snapshot = snapshots.of(spec.name(), name);
        check(spec, snapshot);
        snapshots.needRoom(snapshot.bytes());
        Path disk = disks.restored(spec.name(), spec.image(), snapshot.disk());
        var next = new Restoration(snapshot, disk, Optional.empty());
        if (restorations.putIfAbsent(spec.name(), next) != null) {
            Folders.remove(disk);
            throw new IOException("it is being restored already");
        }
        return next.done();
    }

    private void check(MachineSpec spec, Snapshot snapshot) throws IOException, UnfitException, InterruptedException {
        MachineSpec then = snapshot.spec();
        if (!then.equals(spec)) {
            throw new IOException(
                    !then.image().equals(spec.image())
                            ? "the snapshot is of another image, %s: deploy that first".formatted(then.image())
                            : "the snapshot is of a machine with %d MiB, %d processors, or other keys or user data: deploy it so first"
                                    .formatted(then.memoryBytes() >> 20, then.processors()));
        }
        machines().check(snapshot);
    }

    /// Ends a machine in the middle of what it does. Its next start on this node goes on from there, if that comes
    /// soon. It still has to be removed.
    public void suspend(Machine machine) throws IOException {
        MachineSpec spec = machine.spec();
        Path disk = disks.folder(spec.name(), spec.image());
        Path folder = suspended(spec);
        Folders.remove(folder);
        Wanted how = wanted(spec);
        Registration told =
                network.expect(how.address(), how.uid(), disks.latest(spec.name(), spec.image(), how.uid()));
        boolean done = false;
        try {
            restorations.put(spec.name(), new Restoration(machine.suspend(folder), disk, Optional.of(told)));
            done = true;
        } finally {
            if (!done) {
                told.close();
            }
        }
    }

    /// Whether its next start is to go on from a snapshot.
    public boolean isRestored(String machine) {
        return restorations.containsKey(machine);
    }

    /// Its next start is as any other, if it was not restored until now.
    public void forgetRestoration(MachineSpec spec) throws IOException {
        Restoration left = restorations.get(spec.name());
        if (left != null && left.begin()) {
            restorations.remove(spec.name());
            Folders.remove(left.disk());
        }
    }

    /// Has all that a machine starts from on this node, before it is needed.
    ///
    /// @throws UnfitException if this node cannot run it
    void prepare(MachineSpec spec) throws IOException, UnfitException, InterruptedException {
        machines();
        boot(spec);
    }

    MachineDisks disks() {
        return disks;
    }

    /// The copy here is whole, and as the disk of the node that has the machine now.
    void copied(MachineSpec spec, Wanted how) throws IOException {
        disks.copied(spec.name(), spec.image(), how.uid(), network.latest(how.address(), how.uid()));
    }

    /// What decides whose turn it is to start it.
    StartTurn.Known known(MachineSpec spec, Wanted how) {
        return new KnownMachine(disks, network, spec, how);
    }

    /// The same machine as another node has, which waits for its state.
    Standby standby(MachineSpec spec, byte[] description, Wanted how) throws IOException {
        // Its disk becomes another one.
        Optional.ofNullable(restorations.get(spec.name())).ifPresent(next -> finish(spec, next));
        wanted.put(spec.name(), how);
        try {
            return machines().standby(spec.name(), description);
        } catch (UnfitException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Nobody waits for it any more", e);
        }
    }

    /// Takes over one that ran before this process began; it notices nothing but a pause of its disk.
    public synchronized Machine adopt(String name, Wanted how)
            throws IOException, UnfitException, InterruptedException {
        wanted.put(name, how);
        if (!found.containsKey(name)) {
            machines().adopt().forEach(machine -> found.put(machine.name(), machine));
        }
        return Optional.ofNullable(found.remove(name))
                .orElseThrow(() -> new IOException(name + " does not answer any more"));
    }

    /// The network wants these and no others, wherever they run.
    ///
    /// @param addresses by the machines' names
    /// @throws IOException in one line for people, if this node does not reach them
    public void look(Map<String, InetAddress> addresses) throws IOException {
        for (Restoration left : restorations.values()) {
            MachineSpec spec = left.snapshot().spec();
            if ((!addresses.containsKey(spec.name()) || left.keepsOthersInVain()) && left.begin()) {
                finish(spec, left);
            }
        }
        disks.sweep(addresses.keySet(), Instant.now());
        network.look(Set.copyOf(addresses.values()));
    }

    private Wanted wanted(MachineSpec spec) throws IOException {
        return Optional.ofNullable(wanted.get(spec.name()))
                .orElseThrow(() -> new IOException("Nobody wants the machine %s here".formatted(spec.name())));
    }

    @Override
    public Boot boot(MachineSpec spec) throws IOException {
        try {
            Unpacked image =
                    engine.images().unpack(engine.images().find(Reference.parse(spec.image()), Platform.here()));
            Optional.ofNullable(images.put(spec.name(), image)).ifPresent(Unpacked::close);
            List<Path> layers = image.layers();
            return new MachineImages(engine.home().resolve("machine-images"), engine.settings(), Disk.LARGEST)
                    .boot(layers);
        } catch (ImageFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public Devices devices(MachineSpec spec, Boot boot, Sockets sockets) throws IOException {
        Wanted how = wanted(spec);
        Restoration next = restorations.get(spec.name());
        Path folder = next == null ? disks.folder(spec.name(), spec.image()) : next.disk();
        if (next == null) {
            MachineDisks.prepare(folder, Files.exists(sockets.waiting()));
        }
        NodeDevices.Cable cable = () -> {
            // Others are told the same that stands on the disk.
            long token = how.token().getAsLong();
            MachineDisks.own(folder, token);
            return network.connect(
                    sockets.network(), network.lease(spec.mac(), how.address(), how.hostName()), token, how.uid());
        };
        boolean done = false;
        try {
            Devices devices = NodeDevices.open(sockets, boot, folder, how.diskBytes(), cable, () -> forget(spec));
            done = true;
            return devices;
        } finally {
            if (!done) {
                forget(spec);
            }
        }
    }

    @Override
    public Optional<Path> library() {
        return Optional.ofNullable(replication).flatMap(Replication::library);
    }

    /// Lets go of what a machine had here or was to have.
    void forget(MachineSpec spec) {
        wanted.remove(spec.name());
        Optional.ofNullable(images.remove(spec.name())).ifPresent(Unpacked::close);
    }

    @Override
    public void shape(MachineSpec spec, Builder container) {
        // Its devices were made just before.
        wanted.get(spec.name()).shape().accept(container);
    }
}
