package network.mycelium.containers.provider.machine;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.machines.disk.DiskCopy;
import network.mycelium.containers.machines.disk.DiskExport;
import network.mycelium.containers.machines.disk.DiskSet;
import network.mycelium.containers.machines.qemu.image.MachineImages;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;
import network.mycelium.ram.GuestDisk;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Attaches, exports and deletes the VM disks of this node. Thread-safe.
@Component(service = NodeDisks.class)
public final class NodeDisks {
    /// For an undeployment to reach a VM, and for its removal.
    private static final Duration MARGIN = Duration.ofSeconds(20);

    private static final Logger LOG = System.getLogger(NodeDisks.class.getName());

    private final Engine engine;
    private final Director director;
    private final Semaphore changes = new Semaphore(0);
    private final DiskOwnership ownership;
    private final MachineSnapshots snapshots;
    /// By the names of their VMs.
    private final Map<String, NodeDevices> attached = new ConcurrentHashMap<>();

    @Activate
    public NodeDisks(@Reference Engine engine, @Reference Director director, @Reference InstanceStates states)
            throws IOException {
        this.engine = engine;
        this.director = director;
        Path home = engine.home().resolve("machines");
        this.ownership = new DiskOwnership(new MachineDisks(home, engine.node(), changes::release), states);
        this.snapshots = new MachineSnapshots(home, engine::snapshots);
        for (String machine : store().machines()) {
            try {
                store().clean(machine);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "Incomplete disks of {0} were not removed: {1}", machine, e.getMessage());
            }
        }
    }

    MachineDisks store() {
        return ownership.disks();
    }

    StoredDisk primary(String machine) throws IOException {
        return store().primary(machine).orElseThrow(() -> new IOException(machine + " has no disk here"));
    }

    DiskOwnership ownership() {
        return ownership;
    }

    MachineSnapshots snapshots() {
        return snapshots;
    }

    /// Returns when a disk was added or removed or changed its role, or after the timeout.
    void awaitChange(Duration timeout) throws InterruptedException {
        if (changes.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            changes.drainPermits();
        }
    }

    /// The image stays on this node until the result is closed.
    ///
    /// @param deployment `NAME` or `NAME.NAMESPACE`
    Unpacked unpack(String deployment, String image) throws IOException {
        try {
            var reference = network.mycelium.containers.images.model.Reference.parse(image);
            Images images = engine.images(Deployment.namespaceOf(deployment));
            return images.unpack(images.find(reference, Platform.here()));
        } catch (ImageFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    Boot boot(Unpacked image) throws IOException {
        return new MachineImages(engine.home().resolve("machine-images"), engine.settings(), Disk.LARGEST)
                .boot(image.layers());
    }

    /// @param detached called when the devices are closed, or cannot be opened
    NodeDevices attach(
            Sockets sockets,
            Hardware hardware,
            Boot boot,
            NodeDevices.Attachment attachment,
            NodeDevices.Cable cable,
            Runnable detached)
            throws IOException {
        String machine = attachment.claim().machine();
        Closeable lock = store().lock(attachment.disk());
        Closeable release = () -> {
            attached.remove(machine);
            lock.close();
            detached.run();
        };
        try {
            var devices = new NodeDevices(sockets, hardware, boot, ownership, attachment, cable, release);
            attached.put(machine, devices);
            return devices;
        } catch (IOException | RuntimeException e) {
            release.close();
            throw e;
        }
    }

    Optional<NodeDevices> attached(String machine) {
        return Optional.ofNullable(attached.get(machine));
    }

    /// The deployment that a VM's disks belong to. Format 2 recorded none, so it is derived from the VM's name.
    String deployment(String machine) throws IOException {
        Optional<String> recorded = store().deployment(machine);
        if (recorded.isPresent()) {
            return recorded.get();
        }
        Optional<String> directed = director.directives().stream()
                .filter(directive -> Directed.document(directive).isPresent())
                .map(directive -> directive.instance())
                .filter(instance -> MachineEngine.name(instance).equals(machine))
                .findFirst();
        if (directed.isPresent()) {
            store().deployment(machine, directed.get());
            return directed.get();
        }
        String name = machine.replaceFirst("-[0-9a-f]+$", "");
        return MachineEngine.name(name).equals(machine) ? name : machine;
    }

    private String machine(String deployment) throws IOException {
        return store().machines().contains(deployment) && deployment(deployment).equals(deployment)
                ? deployment
                : MachineEngine.name(deployment);
    }

    private StoredDisk find(String machine, String id) throws IOException {
        return store().find(machine, id)
                .orElseThrow(() -> new IOException("there is no disk %s on this node".formatted(id)));
    }

    /// The image reference of a disk.
    public String image(String deployment, String id) throws IOException {
        StoredDisk disk = find(machine(deployment), id);
        if (!disk.image().isEmpty()) {
            return disk.image();
        }
        return Directed.named(director, deployment)
                .map(Deployment::image)
                .filter(image -> StoredDisk.isOf(id, image))
                .orElseThrow(() -> new IOException(
                        "an older version wrote disk %s without its image's name; deploy %s with that image first"
                                .formatted(id, deployment)));
    }

    /// Sends a disk in the format of [DiskExport]. An attached disk is sent as it is at this moment.
    ///
    /// @param selector `ID`, or `ID/NAME` for a data disk
    public void export(String deployment, String selector, OutputStream out) throws IOException {
        String[] parts = selector.split("/", 2);
        String id = parts[0];
        String name = parts.length == 2 ? parts[1] : "";
        String machine = machine(deployment);
        StoredDisk disk = find(machine, id);
        awaitStop(deployment, machine, disk);
        try (Unpacked image = unpack(deployment, image(deployment, id))) {
            Path base = boot(image).disk();
            Optional<NodeDevices> devices =
                    attached(machine).filter(open -> open.stored().id().equals(id));
            if (devices.isPresent()) {
                exportCopy(base, devices.get(), name, out);
                return;
            }
            try (Closeable _ = store().lock(disk)) {
                send(base, disk.folder(), name, out);
            }
        }
    }

    private void exportCopy(Path base, NodeDevices devices, String name, OutputStream out) throws IOException {
        Path folder = devices.stored().folder();
        Disk source = devices.disk().disk(name);
        snapshots.needRoom(
                source.changed().stream().mapToLong(GuestDisk.Range::length).sum());
        Path frozen = AtomicFiles.temporary(folder.getParent());
        try {
            try (DiskCopy copy = source.keep(frozen)) {
                copy.finish();
            }
            send(name.isEmpty() ? base : DiskSet.NO_IMAGE, frozen, "", out);
        } finally {
            FileTrees.delete(frozen);
        }
    }

    private static void send(Path base, Path folder, String name, OutputStream out) throws IOException {
        try (DiskSet disks = DiskSet.open(base, folder, Disk.size(folder).capacity(), Map.of())) {
            DiskExport.send(disks.disk(name), out);
        }
    }

    private boolean isDeployed(String deployment) {
        String key = MachineEngine.key(deployment);
        return director.directives().stream()
                .anyMatch(directive -> directive.key().equals(key));
    }

    /// A guest has its `stopSeconds` to shut down after `undeploy`.
    private void awaitStop(String deployment, String machine, StoredDisk disk) throws IOException {
        if (!isDeployed(deployment)) {
            Duration stopping = attached(machine).map(NodeDevices::stopTimeout).orElse(Duration.ZERO);
            store().awaitUnused(disk, ProgressDeadline.loadAdjusted(stopping.plus(MARGIN)));
        }
    }

    /// Deletes a disk, unless a deployed VM depends on it.
    public void delete(String deployment, String id) throws IOException {
        String machine = machine(deployment);
        StoredDisk disk = find(machine, id);
        String key = MachineEngine.key(deployment);
        boolean isCurrent = store().primary(machine).filter(disk::equals).isPresent()
                && ownership.states().bindings(key).stream()
                        .anyMatch(binding -> binding.owner().equals(engine.node()));
        if (isCurrent && isDeployed(deployment)) {
            throw new IOException("it is the current disk of %s; undeploy or reset the VM first".formatted(deployment));
        }
        awaitStop(deployment, machine, disk);
        store().delete(disk);
        if (isCurrent) {
            ownership.states().discard(key);
        }
    }
}
