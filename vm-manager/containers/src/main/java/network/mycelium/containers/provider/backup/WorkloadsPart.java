package network.mycelium.containers.provider.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.backup.ItemName.Kind;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.DiskBackups;
import network.mycelium.containers.provider.machine.DiskInventory;
import network.mycelium.containers.provider.machine.NodeDisks;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;
import network.mycelium.containers.provider.volume.NetworkBackups;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.files.FileTrees;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.backup.BackupPart;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Backs up this node's images, and the volumes and VM disks of which it has the current copy. Thread-safe.
@Component(property = "mycelium.network=optional")
public final class WorkloadsPart implements BackupPart {
    private final Engine engine;
    private final VolumeStore store;
    private final PinnedVolumes pinned;
    private final ReplicatedCopies copies;
    private final DiskInventory inventory;
    private final DiskBackups disks;
    private final InstanceStates states;
    private final Director director;
    private final Path scratch;
    private final Path restoring;
    private final NetworkBackups network;
    private final WorkloadRestore restore;
    private final MissingData missing;

    @Activate
    public WorkloadsPart(
            BundleContext context,
            @Reference Engine engine,
            @Reference Volumes volumes,
            @Reference PinnedVolumes pinned,
            @Reference ReplicatedCopies copies,
            @Reference DiskInventory inventory,
            @Reference NodeDisks disks,
            @Reference InstanceStates states,
            @Reference Director director,
            @Reference NetworkIdentity identity)
            throws IOException {
        this.engine = engine;
        this.store = volumes.store();
        this.pinned = pinned;
        this.copies = copies;
        this.inventory = inventory;
        this.disks = new DiskBackups(disks);
        this.states = states;
        this.director = director;
        this.scratch = engine.home().resolve("backup");
        this.restoring = Path.of(context.getProperty("mycelium.home"), RESTORING);
        this.network = new NetworkBackups(volumes);
        FileTrees.delete(scratch);
        var owners = new DataOwners(director, states, pinned, identity, engine.node());
        this.missing = new MissingData(volumes, copies, this.disks, owners);
        this.restore = new WorkloadRestore(
                new ImageArchive(engine.images().store()), store, copies, network, this.disks, owners, scratch);
    }

    @Override
    public String component() {
        return Directed.COMPONENT;
    }

    @Override
    public List<Item> items(String node) throws IOException {
        List<Item> items = new ArrayList<>();
        items.add(new Item(new ItemName(Kind.IMAGES, node, "").toString(), this::writeImages));
        // A list that cannot be read must fail the backup, and these do not throw.
        store.describe();
        if (!inventory.isListed()) {
            throw new IOException("the disks of VMs cannot be listed; see `node health`");
        }
        for (StateCopy copy : current(pinned.copies())) {
            items.add(staged(
                    name(Kind.VOLUME, copy.name(), copy, node),
                    copy.bytes(),
                    staging -> ImageSnapshot.take(store, copy.name(), staging.image())));
        }
        for (StateCopy copy : current(inventory.copies())) {
            String deployment = copy.key().substring(copy.key().indexOf('/') + 1);
            items.add(staged(
                    name(Kind.DISK, deployment, copy, node),
                    copy.bytes(),
                    staging -> disks.copy(deployment, staging.disk())));
        }
        for (StateCopy copy : copies.copies()) {
            if (isMine(copy.name())) {
                items.add(staged(
                        new ItemName(Kind.REPLICATED, copy.name(), ""),
                        copy.bytes(),
                        staging -> snapshot(copy.name(), staging)));
            }
        }
        for (VolumeInfo volume : network.own()) {
            items.add(new Item(
                    new ItemName(Kind.NETWORK, volume.name(), "").toString(), out -> network.write(volume, out)));
        }
        return items;
    }

    private void writeImages(OutputStream out) throws IOException {
        List<String> users = new ArrayList<>(inventory.images());
        director.directives().forEach(directive -> Directed.document(directive).ifPresent(users::add));
        new ImageArchive(engine.images().store()).write(users, out);
    }

    private List<StateCopy> current(List<StateCopy> own) {
        Set<List<String>> outdated = states.copies().stream()
                .filter(one ->
                        one.peer().equals(engine.node()) && (one.role() == Role.STALE || one.role() == Role.STANDBY))
                .map(one -> List.of(one.copy().kind(), one.copy().name()))
                .collect(Collectors.toSet());
        return own.stream()
                .filter(one -> one.use() == Use.PRIMARY && !outdated.contains(List.of(one.kind(), one.name())))
                .toList();
    }

    private ItemName name(Kind kind, String name, StateCopy copy, String node) {
        return states.bindings(copy.key()).stream()
                .filter(one -> one.owner().equals(engine.node()))
                .map(one -> ItemName.ofReplica(kind, name, one.replica()))
                .findFirst()
                .orElse(new ItemName(kind, name, node));
    }

    /// The writer backs up a replicated volume, or else the first reachable node that is in sync. If there is none,
    /// each node with a copy tries, and so reports why it fails.
    private boolean isMine(String name) {
        try {
            VolumeRecord record = copies.record(name);
            Set<String> reachable =
                    director.liveNodes().stream().map(NodeReport::peer).collect(Collectors.toSet());
            return Stream.concat(Stream.of(record.writer()), record.inSync().stream())
                    .filter(peer -> record.inSync().contains(peer) && reachable.contains(peer))
                    .findFirst()
                    .map(engine.node()::equals)
                    .orElse(record.exists() || record.version() == 0);
        } catch (IOException _) {
            return true;
        }
    }

    private void snapshot(String name, Staging staging) throws IOException {
        if (!copies.record(name).inSync().contains(engine.node())) {
            throw new IOException("no reachable node has an in-sync copy; see `volume list`");
        }
        String local = name + "~backup";
        try {
            store.discard(local);
            copies.snapshot(name, local);
            store.take(local, staging.image());
        } finally {
            store.discard(local);
        }
    }

    private interface Filler {
        void fill(Staging staging) throws IOException;
    }

    private Item staged(ItemName name, long bytes, Filler filler) {
        return new Item(name.toString(), out -> {
            try (Staging staging = Staging.in(scratch)) {
                staging.requireSpace(bytes);
                filler.fill(staging);
                staging.writeTo(out);
            }
        });
    }

    @Override
    public Map<String, String> restore(List<Stored> items, String node) throws IOException {
        return restore.all(items, node, Files.exists(restoring));
    }

    @Override
    public List<String> missing(List<String> stored, String node) throws IOException {
        return missing.find(stored, node);
    }

    @Override
    public String restoreBeside(Stored item) throws IOException {
        return restore.beside(item);
    }
}
