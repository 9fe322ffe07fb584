package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.Copy;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.core.mirror.Reply.Report;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.provider.replicated.copy.DivergedCopies;
import network.mycelium.containers.provider.replicated.copy.HistoryFile;
import network.mycelium.containers.volumes.VolumeImage;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// This node's copies of replicated volumes. Thread-safe.
///
/// ```
/// NAME/state      see CopyState; it is written first and deleted last
/// NAME/image      ext4
/// NAME/history    see HistoryFile
/// NAME/checksums  see ChecksumFile
/// NAME/stamps     while the copy is closed
/// NAME/mounted/   while this node is the writer
/// ASIDE.diverged  see DivergedCopies
/// ```
public final class CopyStore {
    private static final Logger LOG = System.getLogger(CopyStore.class.getName());
    /// What describes an image, and goes with it.
    private static final List<String> OF_IMAGE = List.of(OpenCopies.STAMPS, HistoryFile.NAME, ChecksumFile.NAME);

    private static final String SCRATCH = "scratch";
    private static final String MOUNTED = "mounted";
    private static final CopyState FIRST = new CopyState(0, "", 0, true);

    /// @param used bytes of its files when it was last unmounted
    record Stored(String name, CopyState state, long bytes, long used, Instant modified) {}

    /// Why a copy is open.
    public enum Purpose {
        /// For a writer with a container, on any node.
        MOUNT,
        /// For a writer without one.
        REBUILD,
        READ
    }

    /// An open copy, which is neither deleted nor moved until this is closed.
    final class Lease implements AutoCloseable {
        final CopyFile file;
        final Copy copy;
        private final String name;
        private final Purpose purpose;
        private final AtomicBoolean closed = new AtomicBoolean();

        private Lease(String name, Purpose purpose, OpenCopies.Opened opened) {
            this.name = name;
            this.purpose = purpose;
            this.file = opened.file();
            this.copy = opened.copy();
        }

        @Override
        public void close() {
            if (!closed.getAndSet(true)) {
                synchronized (CopyStore.this) {
                    open.release(directory.resolve(name), purpose);
                }
            }
        }
    }

    final DivergedCopies diverged;

    private final Path directory;
    private final VolumeStore local;
    private final OpenCopies open = new OpenCopies();
    private final SecureRandom seeds = new SecureRandom();
    private volatile Consumer<String> damaged = _ -> {};

    /// @param local takes the copies that are set aside, and gives the volumes that become replicated
    CopyStore(Path directory, VolumeStore local) {
        this.directory = directory;
        this.local = local;
        this.diverged = new DivergedCopies(directory, local);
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

    /// Does not wait for other calls.
    Report report(String name) throws IOException {
        Optional<CopyFile> file = open.find(name).map(OpenCopies.Opened::file);
        if (file.isPresent()) {
            return new Report(
                    file.get().state(), file.get().history(), file.get().bytes(), isWritten(name));
        }
        if (!has(name)) {
            return Report.MISSING;
        }
        CopyState state = CopyFile.readState(directory.resolve(name));
        FlushHistory history =
                HistoryFile.read(directory.resolve(name), state).orElse(FlushHistory.unknown(state.version()));
        return new Report(state, history, Files.size(image(name)), false);
    }

    private boolean isOpenFor(String name, Purpose purpose) {
        return open.find(name).filter(one -> one.users().contains(purpose)).isPresent();
    }

    /// Whether it is open for a container.
    boolean isOpen(String name) {
        return isOpenFor(name, Purpose.MOUNT);
    }

    boolean isWritten(String name) {
        return isOpen(name) || isOpenFor(name, Purpose.REBUILD);
    }

    boolean hasCaughtUp(String name) {
        return open.hasCaughtUp(name);
    }

    /// @param listener gets the name of a copy that requires a repair; it must not block
    void onDamage(Consumer<String> listener) {
        damaged = listener;
    }

    synchronized Lease open(String name, Purpose purpose) throws IOException {
        if (!has(name)) {
            throw new IOException("this node has no copy of " + name);
        }
        return new Lease(
                name, purpose, open.acquire(directory.resolve(name), purpose, random(), () -> damaged.accept(name)));
    }

    /// The first copy of a volume. It replaces what a removed volume of that name left, on other nodes too.
    ///
    /// @param removed the version of that volume's record
    synchronized Lease create(String name, Volume volume, FirstContent content, long removed) throws IOException {
        delete(name);
        Path scratch = begin(name, FIRST);
        try (var history = new HistoryFile(scratch.getParent())) {
            history.write(FIRST, FlushHistory.unknown(removed));
            history.sync();
        }
        content.write(volume, scratch);
        try (SteadyFile file = SteadyFile.open(scratch)) {
            file.sync();
        }
        AtomicFiles.move(scratch, image(name));
        return open(name, Purpose.MOUNT);
    }

    /// The copy that a writer is to update. One with data that `volume force` gave up is set aside first, and so is one
    /// that has diverged from the writer's.
    synchronized Lease receive(Request.Open request, VolumeRecord record, String self) throws IOException {
        String name = request.volume();
        Report own = report(name);
        if (record.abandons(self, own.state())) {
            setAside(name, false);
        } else if (own.state().complete()
                && own.state().admits(request)
                && request.history()
                        .filter(theirs -> !theirs.covers(own.history()) && !theirs.isBehind(own.history()))
                        .isPresent()) {
            setAside(name, true);
        }
        if (!has(name)) {
            begin(name, CopyState.NEW);
            AtomicFiles.writePrivate(image(name), new byte[0]);
        }
        return open(name, request.isIdle() ? Purpose.REBUILD : Purpose.MOUNT);
    }

    /// @return a file for the new image
    private Path begin(String name, CopyState state) throws IOException {
        Path own = directory.resolve(name);
        AtomicFiles.createFolders(own);
        Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwx------"));
        for (String file : OF_IMAGE) {
            AtomicFiles.delete(own.resolve(file));
        }
        CopyFile.writeState(own, state);
        return own.resolve(SCRATCH);
    }

    /// Follows a record: takes over the local volume that an operator chose, or drops a copy that is no member.
    ///
    /// @param served the histories of the in-sync copies that have responded
    synchronized void reconcile(String name, VolumeRecord record, String self, List<FlushHistory> served)
            throws IOException {
        if (open.find(name).isPresent()) {
            return;
        }
        String adopted = name;
        if (awaitsImport(name, record, self)) {
            adopted = VolumeStore.imported(name);
            if (find(name).filter(one -> one.state().complete()).isPresent()) {
                setAside(name, false);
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
            if (record.exists() && served.isEmpty()) {
                return;
            }
            FlushHistory own = report(name).history();
            if (record.abandons(self, state.get())) {
                setAside(name, false);
            } else if (record.exists()
                    && state.get().complete()
                    && served.stream().noneMatch(other -> other.covers(own))) {
                setAside(name, true);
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

    /// @param hasDiverged whether the volume continued without this copy's writes, although no operator chose so
    private void setAside(String name, boolean hasDiverged) throws IOException {
        throwIfOpen(name);
        String aside = local.asideName(name);
        if (hasDiverged) {
            diverged.mark(aside);
        }
        local.add(aside, image(name), isVmDisk(name));
        delete(name);
        LOG.log(
                Level.WARNING,
                hasDiverged
                        ? "{0} has continued without writes of this node''s copy, which is now {1}"
                        : "An operator chose another copy of {0}. This node''s data is in the volume {1}",
                name,
                aside);
    }

    private void throwIfOpen(String name) throws IOException {
        if (open.find(name).isPresent()) {
            throw new IOException("the earlier copy of %s on this node is still in use".formatted(name));
        }
    }

    private void delete(String name) throws IOException {
        throwIfOpen(name);
        Path own = directory.resolve(name);
        AtomicFiles.delete(image(name));
        AtomicFiles.clean(own);
        for (String file : OF_IMAGE) {
            Files.deleteIfExists(own.resolve(file));
        }
        for (String file : List.of(SCRATCH, MOUNTED, CopyFile.LOCK, CopyFile.STATE)) {
            Files.deleteIfExists(own.resolve(file));
        }
        Files.deleteIfExists(own);
    }

    /// Makes a local volume of a copy as it is now, without pausing writes. Damage that it finds is repaired first.
    void snapshot(String name, String localName, Function<Lease, CopyScrub> scrubs) throws IOException {
        try (Lease lease = open(name, Purpose.READ)) {
            Path scratch = AtomicFiles.temporary(directory.resolve(name));
            try {
                CopyScrub scrub = scrubs.apply(lease);
                scrub.complete();
                lease.file.snapshot(scratch);
                if (scrub.repair() > 0) {
                    Files.delete(scratch);
                    lease.file.snapshot(scratch);
                }
                if (!lease.file.damaged().isEmpty()) {
                    damaged.accept(name);
                }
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
