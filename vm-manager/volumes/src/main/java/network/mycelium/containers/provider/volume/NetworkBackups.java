package network.mycelium.containers.provider.volume;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.provider.volume.network.Needed;
import network.mycelium.containers.provider.volume.network.VolumeClaim;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.backup.BackupPart.Stored;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;

/// Backs up the last save of a network volume as one item. Its key and its pins are in the backups of different nodes
/// and moments, so a restore sets the key from this item.
public record NetworkBackups(Volumes volumes) {
    private static final Logger LOG = System.getLogger(NetworkBackups.class.getName());

    /// The working copies whose volumes this node backs up.
    public List<VolumeInfo> own() throws IOException {
        return volumes.store().describe().stream()
                .filter(one -> one.cache() && isOwn(one.name()))
                .toList();
    }

    /// The node that runs a volume backs it up. If none does, those do that have its last save.
    private boolean isOwn(String name) {
        boolean runs = volumes.savers.containsKey(name);
        try {
            Optional<Cid> save = lastSave(name);
            return save.isPresent()
                    && (runs
                            || (contents(name).has(save.get())
                                    && keys(name)
                                            .holder(VolumeClaim.LOCKS + name)
                                            .isEmpty()));
        } catch (IOException | CoordinationException e) {
            // The item then fails with the cause. The key and pins of an unused volume agree without one.
            LOG.log(Level.DEBUG, "the last save of {0} is unknown: {1}", name, e.getMessage());
            return runs;
        }
    }

    public void write(VolumeInfo volume, OutputStream out) throws IOException {
        String name = volume.name();
        Cid save = lastSave(name).orElseThrow(() -> new IOException("it has no save"));
        var header = new DataOutputStream(out);
        header.writeBoolean(volume.encrypted());
        header.writeLong(volume.capacity());
        try (InputStream archive = contents(name).open("/ipfs/" + save)) {
            archive.transferTo(out);
        }
    }

    /// Has the volume continue from the item. Until that succeeds, no container starts with it.
    ///
    /// @param isUnused whether no workload has started since the keys were restored
    public void restore(String name, Stored item, boolean isUnused) throws IOException {
        String text = text(name);
        if (!text.startsWith(VolumeClaim.RESTORING)) {
            if (!isUnused || (!item.current() && (text.isEmpty() || VolumeClaim.isUnsaved(text)))) {
                return;
            }
            put(name, VolumeClaim.RESTORING + text);
        }
        Set<String> saves = new LinkedHashSet<>();
        if (!item.current()) {
            // The volume may have run after its last item.
            saves.addAll(VolumeClaim.saves(text.replaceFirst("^" + VolumeClaim.RESTORING, "")));
        }
        try (var in = new DataInputStream(item.content().open())) {
            Header.read(in);
            saves.add(contents(name).add(in).toString());
        }
        // An operator may have decided otherwise during the download.
        if (text(name).startsWith(VolumeClaim.RESTORING)) {
            put(name, String.join(" ", saves));
        }
    }

    /// @return the name of the retained volume that has the item's files
    public String restoreBeside(VolumeName name, Stored item) throws IOException {
        VolumeName aside =
                VolumeName.parse(volumes.store().asideName(name.toString())).orElseThrow();
        try (var in = new DataInputStream(item.content().open())) {
            Header header = Header.read(in);
            var source = new ArchiveSource(
                    item.name(), header.capacity, Optional.of(name).filter(_ -> header.encrypted), () -> in);
            new ArchiveLoader(volumes.store(), volumes.sealed).load(aside, header.encrypted, source);
        }
        return aside.toString();
    }

    private record Header(boolean encrypted, long capacity) {
        static Header read(DataInputStream in) throws IOException {
            return new Header(in.readBoolean(), in.readLong());
        }
    }

    private Optional<Cid> lastSave(String name) throws IOException {
        List<String> saves = VolumeClaim.saves(text(name));
        try {
            return saves.stream().findFirst().map(Cid::parse);
        } catch (IllegalArgumentException e) {
            throw new IOException("the key %s names no CID".formatted(VolumeClaim.KEYS + name), e);
        }
    }

    private String text(String name) throws IOException {
        try {
            return keys(name).get(VolumeClaim.KEYS + name).map(KeyValue::text).orElse("");
        } catch (CoordinationException e) {
            throw unavailable(e);
        }
    }

    private void put(String name, String text) throws IOException {
        try {
            keys(name).commit(Transaction.of(Put.text(VolumeClaim.KEYS + name, text)));
        } catch (CoordinationException e) {
            throw unavailable(e);
        }
    }

    private static IOException unavailable(CoordinationException cause) {
        return new IOException("the primary spore is unavailable: " + cause.getMessage(), cause);
    }

    private Coordination keys(String name) throws IOException {
        return Needed.by(name, volumes::coordination).get();
    }

    private ContentStore contents(String name) throws IOException {
        return Needed.by(name, () -> volumes.contents).get();
    }
}
