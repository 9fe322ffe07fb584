package network.mycelium.containers.provider.restore;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.provider.restore.SnapshotCatalog.Entry;
import network.mycelium.containers.provider.volume.ArchiveSource;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.UsageException;

/// Snapshots of replicated volumes: archives that are pinned in IPFS, and named in the catalog.
///
/// @param mayWrite whether a node may change a volume, and so choose what a name restores
public record VolumeSnapshots(
        SnapshotCatalog catalog,
        Supplier<Optional<ContentStore>> storage,
        NetworkIdentity identity,
        BiPredicate<VolumeName, PeerId> mayWrite) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /// An archive that this node has added and pinned.
    public record Saved(Cid cid, Instant taken, long capacity, boolean encrypted) {}

    public interface Saving {
        Saved into(ContentStore contents) throws IOException, InterruptedException;
    }

    private ContentStore contents() throws IOException {
        return storage.get()
                .orElseThrow(() -> new IOException(
                        "Snapshots require the component ipfs on this node. Run `component load ipfs`."));
    }

    private PeerId self() {
        return catalog.envelopes().self();
    }

    public String node(Entry entry) {
        return identity.member(entry.node())
                .map(Member::name)
                .orElse(entry.node().toString());
    }

    private static Optional<Cid> cid(String text) {
        try {
            return Optional.of(Cid.parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// @param name empty for the time. Such a snapshot is taken even if it cannot be listed
    public Cid take(VolumeName volume, String name, Saving saving) throws IOException, InterruptedException {
        if (!name.isEmpty() && (!NAME.matcher(name).matches() || cid(name).isPresent())) {
            throw new UsageException(
                    "Invalid snapshot name \"%s\": expected 1 to 63 letters, digits, '-' and '_', such as before-update."
                            .formatted(name));
        }
        ContentStore contents = contents();
        if (!name.isEmpty() && find(catalog.all(), volume, name).isPresent()) {
            throw new IllegalArgumentException(
                    "%s has a snapshot %s. Choose another name, or run `volume delete-snapshot`."
                            .formatted(volume, name));
        }
        Saved saved = saving.into(contents);
        long bytes = contents.stat("/ipfs/" + saved.cid).bytes();
        String first = name.isEmpty() ? TIME.format(saved.taken) : name;
        for (int attempt = 1; ; attempt++) {
            String chosen = attempt == 1 ? first : first + "-" + attempt;
            var entry =
                    new Entry(volume, chosen, saved.cid, saved.taken, bytes, saved.capacity, saved.encrypted, self());
            contents.pin(saved.cid, "snapshot " + entry.path());
            if (list(entry, !name.isEmpty())) {
                return saved.cid;
            }
        }
    }

    /// @return false if it needs another name
    private boolean list(Entry entry, boolean isNamed) throws IOException {
        String problem;
        try {
            boolean isAdded = catalog.add(entry);
            if (isAdded || !isNamed) {
                return isAdded;
            }
            problem = "Another snapshot has got its name meanwhile.";
        } catch (IOException e) {
            problem = e.getMessage();
        }
        String told = "The snapshot %s is pinned as %s, but `volume snapshots` may not list it. %s"
                .formatted(entry.path(), entry.cid(), problem);
        if (isNamed) {
            throw new IOException(told);
        }
        System.getLogger(VolumeSnapshots.class.getName()).log(Level.WARNING, "{0}", told);
        return true;
    }

    private static Optional<Entry> find(List<Entry> all, VolumeName volume, String name) {
        return all.stream()
                .filter(one -> one.volume().equals(volume) && one.name().equals(name))
                .findFirst();
    }

    private static Entry named(List<Entry> all, VolumeName volume, String name) {
        return find(all, volume, name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s has no snapshot %s. See `volume snapshots`.".formatted(volume, name)));
    }

    /// @param volume that the snapshot was taken of
    /// @param snapshot a name, or a CID, which requires no entry
    /// @param isEncrypted what to assume of a snapshot without an entry
    public ArchiveSource source(VolumeName volume, String snapshot, boolean isEncrypted) throws IOException {
        ContentStore contents = contents();
        Optional<Cid> given = cid(snapshot);
        Optional<Entry> entry =
                given.isPresent() ? describe(volume, given.get()) : Optional.of(trusted(volume, snapshot));
        String path = "/ipfs/" + given.orElseGet(() -> entry.orElseThrow().cid());
        ArchiveSource source =
                ArchiveSource.of("The snapshot " + snapshot, contents.stat(path).bytes(), () -> contents.open(path));
        source = source.capacity(entry.map(Entry::capacity).orElse(source.capacity()));
        return entry.map(Entry::encrypted).orElse(isEncrypted)
                ? source.encryptedFor(entry.map(Entry::volume).orElse(volume))
                : source;
    }

    /// Only an entry of the volume that the user named may select its key.
    private Optional<Entry> describe(VolumeName volume, Cid cid) throws IOException {
        List<Entry> same = catalog.service().get() == null
                ? List.of()
                : catalog.all().stream().filter(one -> one.cid().equals(cid)).toList();
        Optional<Entry> entry = Stream.concat(
                        same.stream().filter(one -> one.volume().equals(volume)), same.stream())
                .findFirst();
        if (entry.filter(one -> one.encrypted() && !one.volume().equals(volume)).isPresent()) {
            throw new IllegalArgumentException("That snapshot is encrypted with the key of %s. Add --from %1$s."
                    .formatted(entry.get().volume()));
        }
        return entry;
    }

    private Entry trusted(VolumeName volume, String name) throws IOException {
        Entry entry = named(catalog.all(), volume, name);
        if (!mayWrite.test(volume, entry.node())) {
            throw new IllegalArgumentException(
                    "The snapshot %s is signed by %s, which may not write to %s now. If you trust it, restore it by its CID, %s."
                            .formatted(name, node(entry), volume, entry.cid()));
        }
        return entry;
    }

    /// Only the node that took a snapshot can release its pin.
    public String delete(VolumeName volume, String name, boolean yes) throws IOException, CommandException {
        List<Entry> all = catalog.all();
        Entry entry = named(all, volume, name);
        Optional<Member> owner = identity.member(entry.node()).filter(one -> !one.revoked());
        boolean isOwn = owner.filter(one -> one.peer().equals(self())).isPresent();
        if (owner.isPresent() && !isOwn) {
            throw new IllegalArgumentException(
                    "The snapshot %s is pinned by %s. Run the command on that node.".formatted(name, node(entry)));
        }
        Confirmation.requireYes(
                yes,
                "This would delete the snapshot %s of %s (%s), taken at %s."
                        .formatted(
                                name,
                                volume,
                                Sizes.text(entry.bytes()),
                                entry.taken().truncatedTo(ChronoUnit.SECONDS)));
        // An unchanged volume gives the same CID again, and a CID has one pin.
        Optional<Entry> twin = all.stream()
                .filter(one -> !one.equals(entry) && one.cid().equals(entry.cid()))
                .filter(one -> node(one).equals(node(entry)))
                .findFirst();
        if (isOwn && twin.isEmpty()) {
            contents().unpin(entry.cid());
        }
        catalog.remove(entry);
        return "Deleted the snapshot %s of %s.%s"
                .formatted(
                        name,
                        volume,
                        isOwn ? "" : " `ipfs pin rm --of %s` releases that node's pins.".formatted(node(entry)));
    }
}
