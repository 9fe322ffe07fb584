package network.mycelium.containers.provider.machine;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import network.mycelium.containers.provider.machine.StoredDisk.Lineage;
import network.mycelium.containers.provider.machine.StoredDisk.State;
import network.mycelium.containers.provider.machine.compat.LegacyDisks;
import network.mycelium.containers.runtime.supervise.Folders;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;
import network.mycelium.files.SparseFiles;
import network.mycelium.files.SteadyFile;
import network.mycelium.support.deadline.ProgressDeadline;

/// The VM disks on this node. A VM has at most one primary disk here: the one that it runs from, or its standby's copy.
/// Without an operator's order, only incomplete disks and ancestors of the primary disk are deleted. Thread-safe.
final class MachineDisks {
    private static final Duration POLL = Duration.ofMillis(100);

    private static final Pattern DISK = Pattern.compile("[0-9a-f]{%d}(\\.\\d+)?".formatted(StoredDisk.IMAGE_HASH));
    /// Names the directory of the primary disk, or is empty. Format 2 had no such file.
    private static final String PRIMARY = "primary";
    /// Names the VM's deployment, which may no longer exist.
    private static final String DEPLOYMENT = "deployment";
    private static final int RUN_ID = 13;

    private final Path home;
    private final String node;
    private final Runnable changed;
    private final Set<Path> open = new HashSet<>();

    /// @param node this node's peer ID
    /// @param changed called after a disk was added or removed, or changed its role
    MachineDisks(Path home, String node, Runnable changed) {
        this.home = home;
        this.node = node;
        this.changed = changed;
    }

    /// Names of the VMs that have a directory here.
    List<String> machines() throws IOException {
        return Folders.within(home).stream()
                .map(folder -> folder.getFileName().toString())
                .toList();
    }

    synchronized List<StoredDisk> all(String machine) throws IOException {
        List<StoredDisk> all = new ArrayList<>();
        for (Path folder : Folders.within(home.resolve(machine))) {
            if (DISK.matcher(folder.getFileName().toString()).matches()) {
                all.add(StoredDisk.read(folder, node));
            }
        }
        return all;
    }

    /// A complete disk by its ID.
    Optional<StoredDisk> find(String machine, String id) throws IOException {
        return all(machine).stream()
                .filter(disk -> disk.id().equals(id) && disk.state() != State.INCOMPLETE)
                .findFirst();
    }

    synchronized Optional<StoredDisk> primary(String machine) throws IOException {
        Path pointer = home.resolve(machine).resolve(PRIMARY);
        if (!Files.exists(pointer)) {
            return LegacyDisks.primary(all(machine), StoredDisk::folder, disk -> disk.state() == State.ORIGINAL);
        }
        Path folder = pointer.resolveSibling(Files.readString(pointer));
        return all(machine).stream()
                .filter(disk -> disk.folder().equals(folder))
                .findFirst();
    }

    private void point(String machine, Optional<StoredDisk> primary) throws IOException {
        AtomicFiles.write(
                home.resolve(machine).resolve(PRIMARY),
                primary.map(disk -> disk.folder().getFileName().toString()).orElse(""));
        changed.run();
    }

    private static String machine(StoredDisk disk) {
        return disk.folder().getParent().getFileName().toString();
    }

    /// The deployment that a VM's disks belong to, if it was recorded.
    Optional<String> deployment(String machine) throws IOException {
        Path file = home.resolve(machine).resolve(DEPLOYMENT);
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }

    /// Records it, if the VM has a directory here.
    synchronized void deployment(String machine, String deployment) throws IOException {
        if (Files.isDirectory(home.resolve(machine)) && deployment(machine).isEmpty()) {
            AtomicFiles.write(home.resolve(machine).resolve(DEPLOYMENT), deployment);
        }
    }

    /// Adds an incomplete disk beside the others.
    synchronized StoredDisk create(String machine, String image, Lineage lineage) throws IOException {
        AtomicFiles.createFolders(home.resolve(machine));
        // Fixes which disk of format 2 is the primary one, before there are others.
        point(machine, primary(machine));
        Path first = home.resolve(machine).resolve(StoredDisk.folderName(image));
        Path folder = first;
        for (int number = 1; Files.exists(folder); number++) {
            folder = first.resolveSibling(first.getFileName() + "." + number);
        }
        AtomicFiles.createFolders(folder);
        var disk = new StoredDisk(folder, StoredDisk.id(folder, random()), image, State.INCOMPLETE, lineage);
        disk.write();
        return disk;
    }

    private static String random() {
        return UUID.randomUUID().toString().substring(0, RUN_ID);
    }

    /// Adds the disk of a standby. The former primary disk is retained.
    synchronized StoredDisk beginCopy(String machine, String image, Lineage source) throws IOException {
        StoredDisk copy = create(machine, image, source);
        point(machine, Optional.empty());
        return copy;
    }

    /// Adds a disk with the content of a snapshot. It is incomplete until a VM runs from it.
    StoredDisk restore(String machine, String image, Path snapshot) throws IOException {
        StoredDisk disk = create(machine, image, Lineage.NONE);
        try {
            copy(snapshot, disk.folder());
            return disk;
        } catch (IOException e) {
            abandon(disk);
            throw e;
        }
    }

    private static void copy(Path from, Path folder) throws IOException {
        for (Path entry : Folders.within(from)) {
            Path to = folder.resolve(entry.getFileName());
            if (Files.isDirectory(entry)) {
                copy(entry, Files.createDirectory(to));
            } else {
                SparseFiles.copy(entry, to);
                try (SteadyFile copy = SteadyFile.open(to)) {
                    copy.sync();
                }
            }
        }
        AtomicFiles.sync(folder);
    }

    /// Makes a standby's disk the primary one, and deletes the earlier copies that it supersedes.
    ///
    /// @param copy complete and flushed
    synchronized void completeCopy(StoredDisk copy) throws IOException {
        if (StoredDisk.read(copy.folder(), node).state() != State.INCOMPLETE) {
            return;
        }
        copy.as(State.COPY, copy.lineage()).write();
        point(machine(copy), Optional.of(copy));
        List<String> superseded = copy.lineage().next("", "", true).ancestors();
        prune(
                copy,
                other -> other.state() == State.COPY
                        && superseded.contains(other.lineage().run()));
    }

    /// Records that a VM runs from a disk, and deletes the disk's ancestors.
    ///
    /// @param disk flushed
    /// @param isFailover whether it is a copy that has every acknowledged write of its source
    synchronized StoredDisk own(StoredDisk disk, String image, String order, boolean isFailover) throws IOException {
        Lineage lineage = disk.lineage().next(order, random(), isFailover || disk.state() == State.ORIGINAL);
        var owned = new StoredDisk(disk.folder(), disk.id(), image, State.ORIGINAL, lineage);
        owned.write();
        point(machine(disk), Optional.of(owned));
        prune(owned, other -> lineage.ancestors().contains(other.lineage().run()));
        return owned;
    }

    private void prune(StoredDisk primary, Predicate<StoredDisk> superseded) throws IOException {
        for (StoredDisk other : all(machine(primary))) {
            if (!other.folder().equals(primary.folder()) && !open.contains(other.folder()) && superseded.test(other)) {
                remove(other);
            }
        }
    }

    /// A crash leaves the whole disk or none.
    private void remove(StoredDisk disk) throws IOException {
        Path doomed = AtomicFiles.temporary(disk.folder().getParent());
        AtomicFiles.move(disk.folder(), doomed);
        FileTrees.delete(doomed);
        changed.run();
    }

    /// Deletes a disk if it never became complete.
    synchronized void abandon(StoredDisk disk) throws IOException {
        if (Files.isDirectory(disk.folder())) {
            StoredDisk now = StoredDisk.read(disk.folder(), node);
            if (now.id().equals(disk.id()) && now.state() == State.INCOMPLETE) {
                remove(disk);
            }
        }
    }

    /// Deletes what a crash left unfinished. Must be called before any disk is created.
    synchronized void clean(String machine) throws IOException {
        for (StoredDisk disk : all(machine)) {
            abandon(disk);
        }
        for (Path entry : Folders.within(home.resolve(machine))) {
            if (AtomicFiles.isTemporary(entry)) {
                FileTrees.delete(entry);
            }
        }
    }

    /// Deletes a disk on an operator's order. The snapshots of the VM go with its last disk.
    synchronized void delete(StoredDisk disk) throws IOException {
        if (open.contains(disk.folder())) {
            throw inUse(disk);
        }
        String machine = machine(disk);
        point(machine, primary(machine).filter(primary -> !primary.folder().equals(disk.folder())));
        remove(disk);
        if (all(machine).isEmpty()) {
            FileTrees.delete(home.resolve(machine));
        }
    }

    /// Reserves a disk for one VM or export, and protects it from deletion, until the result is closed.
    synchronized Closeable lock(StoredDisk disk) throws IOException {
        if (!open.add(disk.folder())) {
            throw inUse(disk);
        }
        return () -> unlock(disk);
    }

    /// Returns when nothing uses a disk, or at the deadline.
    void awaitUnused(StoredDisk disk, ProgressDeadline deadline) throws InterruptedIOException {
        try {
            boolean hasTime = true;
            while (hasTime && isOpen(disk)) {
                hasTime = deadline.sleep(POLL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for disk %s was interrupted".formatted(disk.id()));
        }
    }

    private synchronized boolean isOpen(StoredDisk disk) {
        return open.contains(disk.folder());
    }

    private synchronized void unlock(StoredDisk disk) {
        open.remove(disk.folder());
        changed.run();
    }

    private static IOException inUse(StoredDisk disk) {
        return new IOException("disk %s is in use by a VM or an export".formatted(disk.id()));
    }
}
