package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import network.mycelium.containers.machines.qemu.Snapshot;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.runtime.supervise.Folders;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;

/// Snapshots of virtual machines on this node's disk. They stand beside their machine's disk, and go with it.
///
/// Thread-safe; one is taken at a time.
public final class MachineSnapshots {
    private static final Logger LOG = System.getLogger(MachineSnapshots.class.getName());
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");
    private static final String FOLDER = "snapshots";
    /// What stays free on the disk, for the machines that write there and for the node itself.
    private static final long SPARE = 512L << 20;

    private final Path home;
    private final LongSupplier limit;

    /// Writes a snapshot to a directory that does not exist yet.
    interface Taking {
        Snapshot into(Path folder) throws IOException;
    }

    /// @param home where the disks of all machines are
    /// @param limit bytes that all of them may take
    MachineSnapshots(Path home, LongSupplier limit) {
        this.home = home;
        this.limit = limit;
    }

    /// @throws IllegalArgumentException if no snapshot can be called that
    public static String checked(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "Invalid snapshot name \"%s\": expected 1 to 63 letters, digits, '-' and '_', such as before-update."
                            .formatted(name));
        }
        return name;
    }

    /// @throws IOException if the snapshot is of a VM with other hardware or another image
    static void checkFits(Snapshot snapshot, MachineSpec spec) throws IOException {
        MachineSpec then = snapshot.spec();
        if (!then.image().equals(spec.image())) {
            throw new IOException("the snapshot is of another image, %s: deploy that first".formatted(then.image()));
        }
        if (!then.resumesAs(spec)) {
            throw new IOException(
                    "the snapshot has %d MiB, %d CPUs, or other hardware, keys or user data: deploy those first"
                            .formatted(then.memoryBytes() >> 20, then.processors()));
        }
    }

    private Path folder(String machine) {
        return home.resolve(machine).resolve(FOLDER);
    }

    /// Also of one that is not there, or cannot be read.
    private Path folder(String machine, String name) {
        return folder(machine).resolve(checked(name));
    }

    /// @param most bytes that it may take
    /// @throws IOException in one line for people, if there is no room
    synchronized Snapshot take(String machine, String name, long most, Taking taking) throws IOException {
        Path folder = folder(machine, name);
        if (Files.exists(folder)) {
            throw new IOException("there is a snapshot %s already; `vm delete-snapshot` deletes it".formatted(name));
        }
        AtomicFiles.createFolders(folder.getParent());
        // What a process that died has left.
        for (Path half : Folders.within(folder.getParent())) {
            if (Snapshot.isUnfinished(half)) {
                FileTrees.delete(half);
            }
        }
        long used = 0;
        for (Path each : Folders.within(home)) {
            used += of(each.getFileName().toString()).stream()
                    .mapToLong(Snapshot::bytes)
                    .sum();
        }
        if (used + most > limit.getAsLong()) {
            throw new IOException(
                    "it may take %d MiB, and snapshots take %d of %d MiB on this node: delete some, or raise the setting snapshots.gigabytes"
                            .formatted(most >> 20, used >> 20, limit.getAsLong() >> 20));
        }
        needRoom(most);
        return taking.into(folder);
    }

    /// @throws IOException if so much would fill the disk
    void needRoom(long bytes) throws IOException {
        long free = Files.getFileStore(home).getUsableSpace();
        if (free - bytes < SPARE) {
            throw new IOException("it may take %d MiB, and this node's disk has %d MiB left, of which %d stay free"
                    .formatted(bytes >> 20, free >> 20, SPARE >> 20));
        }
    }

    /// In the order of their names.
    public List<Snapshot> of(String machine) throws IOException {
        List<Snapshot> all = new ArrayList<>();
        for (Path folder : Folders.within(folder(machine))) {
            if (!Snapshot.isUnfinished(folder)) {
                try {
                    all.add(Snapshot.read(folder));
                } catch (IOException e) {
                    LOG.log(Level.WARNING, "A snapshot of {0} cannot be read: {1}", machine, e.getMessage());
                }
            }
        }
        return all;
    }

    /// @throws IOException in one line for people, if there is none, or it is damaged
    public Snapshot of(String machine, String name) throws IOException {
        Path folder = folder(machine, name);
        if (!Files.exists(folder)) {
            throw new IOException("there is no snapshot %s on this node; `vm snapshots` shows all".formatted(name));
        }
        return Snapshot.read(folder);
    }

    public synchronized void delete(String machine, String name) throws IOException {
        Path folder = folder(machine, name);
        if (!Files.exists(folder)) {
            throw new IOException("there is no snapshot %s on this node; `vm snapshots` shows all".formatted(name));
        }
        Snapshot.delete(folder);
    }
}
