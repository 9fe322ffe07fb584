package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.Copy;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.volumes.VolumeImage;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// This node's copies of replicated volumes. Thread-safe.
///
/// ```
/// NAME/state    see CopyState; it is written first and deleted last
/// NAME/image    ext4
/// NAME/stamps   while the copy is closed
/// NAME/mounted/ while this node is the writer
/// ```
final class CopyStore {
    private static final Logger LOG = System.getLogger(CopyStore.class.getName());
    private static final String STAMPS = "stamps";
    private static final String SCRATCH = "scratch";
    private static final String MOUNTED = "mounted";
    private static final CopyState FIRST = new CopyState(0, "", 0, true);

    /// @param used bytes of its files when it was last unmounted
    record Stored(String name, CopyState state, long bytes, long used, Instant modified) {}

    private static final class Opened {
        CopyFile file;
        Copy copy;
        int users;
    }

    /// An open copy, which is neither deleted nor moved until this is closed.
    final class Lease implements AutoCloseable {
        final CopyFile file;
        final Copy copy;
        private final String name;
        private final AtomicBoolean closed = new AtomicBoolean();

        private Lease(String name, Opened opened) {
            this.name = name;
            this.file = opened.file;
            this.copy = opened.copy;
        }

        @Override
        public void close() {
            if (!closed.getAndSet(true)) {
                release(name);
            }
        }
    }

    private final Path directory;
    private final VolumeStore local;
    private final Map<String, Opened> open = new HashMap<>();
    private final SecureRandom seeds = new SecureRandom();

    /// @param local takes the copies that are set aside, and gives the volumes that become replicated
    CopyStore(Path directory, VolumeStore local) {
        this.directory = directory;
        this.local = local;
    }

    Path image(String name) {
        return directory.resolve(name).resolve(CopyFile.IMAGE);
    }

    Path mountPoint(String name) {
        return directory.resolve(name).resolve(MOUNTED);
    }

    /// For the stamps, which must differ between writers.
    RandomGenerator random() {
        return new SplittableRandom(seeds.nextLong());
    }

    static boolean isVmDisk(String name) {
        return name.startsWith(Volume.VM, name.indexOf('_') + 1);
    }

    boolean has(String name) {
        return Files.exists(image(name));
    }

    boolean hasLocalVolume(String name) throws IOException {
        return local.names().contains(name);
    }

    List<String> names() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(one -> one.getFileName().toString())
                    .filter(this::has)
                    .sorted()
                    .toList();
        }
    }

    /// Does not wait for other calls.
    Optional<Stored> find(String name) throws IOException {
        Path image = image(name);
        if (!has(name)) {
            return Optional.empty();
        }
        return Optional.of(new Stored(
                name,
                CopyFile.readState(image.getParent()),
                Files.size(image),
                isVmDisk(name) ? Files.size(image) : VolumeImage.used(image),
                Files.getLastModifiedTime(image).toInstant()));
    }

    /// The peer ID of the node that opened the copy last; empty without a usable copy.
    Optional<String> lastWriter(String name) {
        try {
            return find(name).map(one -> one.state().writer());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The copy of {0} is unusable: {1}", name, e.getMessage());
            return Optional.empty();
        }
    }

    synchronized boolean isOpen(String name) {
        return open.containsKey(name);
    }

    synchronized Lease open(String name) throws IOException {
        Opened opened = open.get(name);
        if (opened == null) {
            opened = new Opened();
            Path stamps = image(name).resolveSibling(STAMPS);
            opened.file = new CopyFile(stamps.getParent());
            try {
                Optional<long[]> saved = Files.exists(stamps)
                        ? Optional.of(MirrorCodec.longs(Files.readAllBytes(stamps)))
                        : Optional.empty();
                // They are outdated from the first write on.
                AtomicFiles.delete(stamps);
                opened.copy = new Copy(opened.file, saved, random());
            } catch (IOException e) {
                opened.file.close();
                throw e;
            }
            open.put(name, opened);
        }
        opened.users++;
        return new Lease(name, opened);
    }

    private synchronized void release(String name) {
        Opened opened = open.get(name);
        if (--opened.users > 0) {
            return;
        }
        open.remove(name);
        try (var _ = opened.file) {
            AtomicFiles.write(image(name).resolveSibling(STAMPS), MirrorCodec.bytes(opened.copy.close()));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The next rebuild of {0} compares all its data: {1}", name, e.getMessage());
        }
    }

    /// The first copy of a volume. It replaces what a removed volume of that name left.
    synchronized Lease create(String name, Volume volume, FirstContent content) throws IOException {
        delete(name);
        Path scratch = begin(name, FIRST);
        content.write(volume, scratch);
        try (SteadyFile file = SteadyFile.open(scratch)) {
            file.sync();
        }
        AtomicFiles.move(scratch, image(name));
        return open(name);
    }

    /// The copy that a writer is to update. One with data that `volume force` gave up is set aside first.
    synchronized Lease receive(String name, VolumeRecord record, String self) throws IOException {
        if (find(name).filter(one -> record.abandons(self, one.state())).isPresent()) {
            setAside(name);
        }
        if (!has(name)) {
            begin(name, CopyState.NEW);
            AtomicFiles.writePrivate(image(name), new byte[0]);
        }
        return open(name);
    }

    /// @return a file for the new image
    private Path begin(String name, CopyState state) throws IOException {
        Path own = directory.resolve(name);
        AtomicFiles.createFolders(own);
        Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwx------"));
        AtomicFiles.delete(own.resolve(STAMPS));
        CopyFile.writeState(own, state);
        return own.resolve(SCRATCH);
    }

    /// Follows a record: takes over the local volume that an operator chose, or drops a copy that is no member.
    ///
    /// @param isServed whether a node with an in-sync copy is reachable
    synchronized void reconcile(String name, VolumeRecord record, String self, boolean isServed) throws IOException {
        if (open.containsKey(name)) {
            return;
        }
        String adopted = name;
        if (awaitsImport(name, record, self)) {
            adopted = VolumeStore.imported(name);
            if (find(name).filter(one -> one.state().complete()).isPresent()) {
                setAside(name);
            }
            delete(name);
            if (hasLocalVolume(name)) {
                local.setAside(name);
            }
        }
        Optional<CopyState> state = find(name).map(Stored::state);
        if (state.isEmpty()) {
            boolean isChosen = record.writer().isEmpty() && record.inSync().contains(self);
            if (isChosen && hasLocalVolume(adopted) && !local.isUsed(adopted)) {
                // With a version, it is not taken for the rest of a failed creation.
                begin(name, new CopyState(record.version(), "", 0, true));
                local.take(adopted, image(name));
            }
        } else if (state.get().version() < record.version() && !record.members().contains(self)) {
            if (record.exists() && !isServed) {
                return;
            }
            if (record.abandons(self, state.get())) {
                setAside(name);
            } else {
                delete(name);
                LOG.log(Level.INFO, "Deleted this node''s copy of {0}, which is no longer needed", name);
            }
        }
    }

    /// Whether an operator chose this node for its imported data, which is not its copy yet.
    boolean awaitsImport(String name, VolumeRecord record, String self) throws IOException {
        return record.writer().isEmpty()
                && record.inSync().contains(self)
                && hasLocalVolume(VolumeStore.imported(name))
                && find(name)
                        .filter(one -> one.state().version() >= record.forced())
                        .isEmpty();
    }

    private void setAside(String name) throws IOException {
        throwIfOpen(name);
        String aside = local.asideName(name);
        local.add(aside, image(name), isVmDisk(name));
        delete(name);
        LOG.log(
                Level.WARNING,
                "An operator chose another copy of {0}. This node''s data is in the volume {1}",
                name,
                aside);
    }

    private void throwIfOpen(String name) throws IOException {
        if (open.containsKey(name)) {
            throw new IOException("the earlier copy of %s on this node is still in use".formatted(name));
        }
    }

    private void delete(String name) throws IOException {
        throwIfOpen(name);
        Path own = directory.resolve(name);
        AtomicFiles.delete(image(name));
        AtomicFiles.clean(own);
        for (String file : List.of(STAMPS, SCRATCH, MOUNTED, CopyFile.LOCK, CopyFile.STATE)) {
            Files.deleteIfExists(own.resolve(file));
        }
        Files.deleteIfExists(own);
    }

    /// Makes a local volume of a copy as it is now, without pausing writes.
    void snapshot(String name, String localName) throws IOException {
        try (Lease lease = open(name)) {
            Path scratch = AtomicFiles.temporary(directory.resolve(name));
            try {
                lease.file.snapshot(scratch);
                local.add(localName, scratch, isVmDisk(name));
            } finally {
                Files.deleteIfExists(scratch);
            }
        }
    }

    /// Deletes the snapshots that a killed process left unfinished. Call it before any copy is opened.
    void clean() throws IOException {
        for (String name : names()) {
            AtomicFiles.clean(directory.resolve(name));
        }
    }
}
