package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.machines.link.Lease;
import network.mycelium.containers.machines.qemu.Devices;
import network.mycelium.containers.machines.qemu.Host;
import network.mycelium.containers.machines.qemu.Machines;
import network.mycelium.containers.machines.qemu.Snapshot;
import network.mycelium.containers.machines.qemu.VirtualMachine;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.provider.ContainerId;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.NodeDevices.Attachment;
import network.mycelium.containers.provider.machine.StoredDisk.Lineage;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.files.FileTrees;
import network.mycelium.identity.SealedStatements;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.Replication;
import network.mycelium.ram.Standby;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// What this node runs virtual machines with. It looks for a QEMU when the first one is wanted. Thread-safe.
@Component(service = MachineEngine.class)
public final class MachineEngine implements Host {
    private static final Logger LOG = System.getLogger(MachineEngine.class.getName());

    private record Launch(WantedVm how, Optional<Attachment> attachment) {}

    private final Engine engine;
    private final MachineNetwork network;
    private final NodeDisks disks;
    private final MachineSnapshots snapshots;
    private final MachineSpecs specs;
    private final HardwareCheck hardware;
    private final Map<String, Launch> launches = new ConcurrentHashMap<>();
    private final Map<String, Unpacked> images = new ConcurrentHashMap<>();
    private final Map<String, Restoration> restorations = new ConcurrentHashMap<>();

    // Without it pages that a machine changed are found by comparison.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Replication replication;

    /// Guarded by this: null before the first one is wanted.
    private Machines machines;

    @Activate
    public MachineEngine(
            @Reference Engine engine,
            @Reference MachineNetwork network,
            @Reference NodeDisks disks,
            @Reference SealedStatements sealed) {
        this.engine = engine;
        this.network = network;
        this.disks = disks;
        this.snapshots = disks.snapshots();
        this.specs = new MachineSpecs(sealed);
        this.hardware = new HardwareCheck(engine);
    }

    /// What the machine of a deployment is called on all nodes. All revisions have the same, and so the same disk.
    public static String name(Deployment deployment) {
        return name(deployment.instance());
    }

    static String name(String instance) {
        String[] parts = instance.split("\\.", 2);
        return ContainerId.of(parts[0], parts.length == 2 ? instance : instance + "." + Deployment.DEFAULT_NAMESPACE);
    }

    /// The key of a deployment's directive, and of its disk's binding.
    public static String key(String instance) {
        return Directed.COMPONENT + "/" + instance;
    }

    public MachineSpec spec(Deployment deployment) throws IOException {
        return specs.of(deployment);
    }

    /// @throws UnfitException if no virtual machine runs on this node
    private synchronized Machines machines() throws UnfitException, InterruptedException {
        if (machines == null) {
            Engine.Parts parts = engine.parts();
            try {
                Qemu qemu = Qemu.find(engine.home().resolve("qemu"), engine.settings(), Qemu.PROGRAM);
                LOG.log(Level.INFO, "VMs run on {0} with {1}", qemu.machine(), qemu.accelerator());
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
        if (machines != null && launches.isEmpty() && !engine.leavesContainers()) {
            FileTrees.delete(sockets());
        }
    }

    /// Starts it from its current disk, unless it is to be [restored][#restore].
    ///
    /// @throws UnfitException if another node should run it
    /// @throws IOException in one line for people
    public VirtualMachine start(MachineSpec spec, WantedVm how)
            throws IOException, UnfitException, InterruptedException {
        Machines qemu = machines();
        if (!how.replicated().isEmpty()) {
            return launch(new Launch(how, Optional.empty()), () -> qemu.start(spec));
        }
        // First, so that nothing is restored on a node that no longer has the current disk.
        boolean isOrdered = disks.ownership().choose(how.claim()).isOrdered();
        Restoration next = restorations.get(spec.name());
        if (next != null && next.begin()) {
            if (isOrdered) {
                finish(spec, next);
            } else {
                Optional<VirtualMachine> restored = restored(spec, how, next);
                if (restored.isPresent()) {
                    return restored.get();
                }
            }
        }
        return launch(how, disks.ownership().select(how.claim()), () -> qemu.start(spec));
    }

    private interface Launcher<T> {
        T run() throws IOException;
    }

    private <T> T launch(WantedVm how, StoredDisk disk, Launcher<T> launcher) throws IOException {
        var attachment = new Attachment(how, disk, how.diskBytes(), how.dataDisks(), false);
        return launch(new Launch(how, Optional.of(attachment)), launcher);
    }

    private <T> T launch(Launch launch, Launcher<T> launcher) throws IOException {
        String name = launch.how().claim().machine();
        launches.put(name, launch);
        try {
            return launcher.run();
        } catch (IOException | RuntimeException e) {
            forget(name);
            if (launch.attachment().isPresent()) {
                Uninterruptible.cleanUp(
                        () -> disks.store().abandon(launch.attachment().get().disk()));
            }
            throw e;
        }
    }

    private Optional<VirtualMachine> restored(MachineSpec spec, WantedVm how, Restoration next)
            throws InterruptedException {
        try {
            next.check();
            MachineSnapshots.checkFits(next.snapshot(), spec);
            Machines qemu = machines();
            VirtualMachine machine = launch(how, next.disk(), () -> qemu.restore(next.snapshot()));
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
        try {
            disks.store().abandon(next.disk());
            FileTrees.delete(suspended(spec));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Temporary files of {0} were not removed: {1}", spec.name(), e.getMessage());
        }
    }

    private Path suspended(MachineSpec spec) {
        return engine.home().resolve("machines").resolve(spec.name()).resolve("suspended");
    }

    public MachineSnapshots snapshots() {
        return snapshots;
    }

    /// A machine that runs here now.
    public synchronized Optional<VirtualMachine> running(String name) {
        return Optional.ofNullable(machines)
                .flatMap(all -> all.find(name))
                .filter(there -> there.container().state() == Container.State.RUNNING);
    }

    /// Keeps this moment of a machine that runs here.
    ///
    /// @throws IOException in one line for people
    public Snapshot snapshot(String machine, String name) throws IOException {
        VirtualMachine runs = running(machine).orElseThrow(() -> new IOException("it does not run on this node now"));
        long written = runs.disk().changed().stream()
                .mapToLong(GuestDisk.Range::length)
                .sum();
        return snapshots.take(machine, name, runs.spec().memoryBytes() + written, runs::snapshot);
    }

    /// Makes the next start of a VM resume from a snapshot. Until then, the VM and its disk are unaffected.
    ///
    /// @return completes with that start; exceptionally if the machine then started from its own disk
    /// @throws IOException with a message for the operator, if the VM cannot resume from it
    public CompletableFuture<Void> restore(MachineSpec spec, String name)
            throws IOException, UnfitException, InterruptedException {
        Snapshot snapshot = snapshots.of(spec.name(), name);
        MachineSnapshots.checkFits(snapshot, spec);
        machines().check(snapshot);
        snapshots.needRoom(snapshot.bytes());
        StoredDisk disk = disks.store().restore(spec.name(), spec.image(), snapshot.disk());
        var next = new Restoration(snapshot, disk);
        if (restorations.putIfAbsent(spec.name(), next) != null) {
            disks.store().abandon(disk);
            throw new IOException("it is being restored already");
        }
        return next.done();
    }

    /// Suspends a VM. Its next start on this node resumes it, if that comes soon. The caller must still remove the VM.
    public void suspend(VirtualMachine machine) throws IOException {
        MachineSpec spec = machine.spec();
        StoredDisk disk = disks.primary(spec.name());
        FileTrees.delete(suspended(spec));
        restorations.put(spec.name(), new Restoration(machine.suspend(suspended(spec)), disk));
    }

    /// Lets a VM run on without its disk and network, until the next version of this bundle adopts it.
    public void detach(VirtualMachine machine) throws IOException {
        engine.leaveContainers();
        machine.leave();
    }

    /// Whether its next start resumes from a snapshot.
    public boolean isRestored(String machine) {
        return restorations.containsKey(machine);
    }

    /// Its next start is as any other, if it was not restored until now.
    public void forgetRestoration(MachineSpec spec) {
        Restoration left = restorations.get(spec.name());
        if (left != null && left.begin()) {
            finish(spec, left);
        }
    }

    /// Has all that a machine starts from on this node, before it is needed.
    ///
    /// @throws UnfitException if this node cannot run it
    public void prepare(MachineSpec spec, WantedVm how) throws IOException, UnfitException, InterruptedException {
        hardware.check(machines().qemu(), spec, boot(spec, how));
    }

    /// Why a VM that booted on another node cannot resume on this one; empty if it can.
    synchronized String incompatibility(Description description) {
        return HardwareCheck.incompatibility(machines.qemu(), description);
    }

    NodeDisks disks() {
        return disks;
    }

    /// Whether another node runs the VM now.
    boolean runsElsewhere(Deployment deployment) {
        return network.runsElsewhere(InetAddress.ofLiteral(deployment.address()));
    }

    /// The same machine as another node has, which waits for its state.
    Standby standby(MachineSpec spec, byte[] description, WantedVm how) throws IOException {
        Map<?, ?> origin = Description.disk(description);
        Lineage source = Lineage.of(origin);
        if (!origin.isEmpty() && !source.order().equals(how.claim().order())) {
            throw new IOException(spec.name() + " is being changed");
        }
        // Its disk becomes another one.
        Optional.ofNullable(restorations.get(spec.name())).ifPresent(next -> finish(spec, next));
        try {
            Machines qemu = machines();
            long bytes = origin.get(NodeDevices.BYTES) instanceof Long size ? size : how.diskBytes();
            StoredDisk copy = disks.ownership().beginCopy(how.claim(), source);
            var attachment = new Attachment(how, copy, bytes, NodeDevices.further(origin), true);
            return launch(new Launch(how, Optional.of(attachment)), () -> qemu.standby(spec.name(), description));
        } catch (UnfitException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The wait was interrupted", e);
        }
    }

    /// Takes over one that ran before this process began; it notices nothing but a pause of its disk.
    public VirtualMachine adopt(String name, WantedVm how) throws IOException, UnfitException, InterruptedException {
        Machines qemu = machines();
        disks.ownership().await(how.claim());
        return launch(how, disks.primary(name), () -> qemu.adopt(name));
    }

    /// The network wants these and no others, wherever they run.
    ///
    /// @param addresses by the machines' names
    /// @throws IOException in one line for people, if this node does not reach them
    public void look(Map<String, InetAddress> addresses) throws IOException {
        for (Restoration left : restorations.values()) {
            MachineSpec spec = left.snapshot().spec();
            if ((!addresses.containsKey(spec.name()) || left.isTooLate()) && left.begin()) {
                finish(spec, left);
            }
        }
        network.look(Set.copyOf(addresses.values()));
    }

    @Override
    public Boot boot(MachineSpec spec) throws IOException {
        return boot(spec, launchOf(spec).how());
    }

    private Launch launchOf(MachineSpec spec) throws IOException {
        return Optional.ofNullable(launches.get(spec.name()))
                .orElseThrow(() -> new IOException("The VM %s is not placed on this node".formatted(spec.name())));
    }

    private Boot boot(MachineSpec spec, WantedVm how) throws IOException {
        Unpacked image = disks.unpack(how.deployment().instance(), spec.image());
        Optional.ofNullable(images.put(spec.name(), image)).ifPresent(Unpacked::close);
        return disks.boot(image);
    }

    @Override
    public Devices devices(Description description, Boot boot, Sockets sockets) throws IOException {
        MachineSpec spec = description.spec();
        Launch launch = launchOf(spec);
        Deployment deployment = launch.how().deployment();
        Lease lease = network.lease(spec.mac(), InetAddress.ofLiteral(deployment.address()), deployment.name());
        NodeDevices.Cable cable = token -> network.connect(sockets.network(), lease, token, launch.how(), description);
        Runnable released = () -> forget(spec.name());
        return launch.attachment().isEmpty()
                ? new ReplicatedDevices(sockets, spec.hardware(), boot, launch.how(), cable, released)
                : disks.attach(
                        sockets, spec.hardware(), boot, launch.attachment().get(), cable, released);
    }

    @Override
    public String deployment(MachineSpec spec) {
        Launch launch = launches.get(spec.name());
        return launch == null ? spec.name() : launch.how().deployment().instance();
    }

    @Override
    public Optional<Path> library() {
        return Optional.ofNullable(replication).flatMap(Replication::library);
    }

    /// Lets go of what a machine had here or was to have.
    void forget(String machine) {
        launches.remove(machine);
        Optional.ofNullable(images.remove(machine)).ifPresent(Unpacked::close);
    }

    @Override
    public void shape(MachineSpec spec, Builder container) {
        // Its devices were made just before.
        launches.get(spec.name()).how().shape().accept(container);
    }
}
