package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;
import network.mycelium.files.SparseFiles;
import network.mycelium.files.SteadyFile;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;

/// A snapshot of a VM in a directory that is created atomically: its description, memory, devices and disk.
///
/// @param bytes that it takes of the disk, about
/// @param pause how long the VM was paused
public record Snapshot(Path folder, Description description, Instant taken, long bytes, Duration pause) {
    private static final String DESCRIPTION = "description";
    private static final String MEMORY = "memory";
    private static final String DEVICES = "devices";
    private static final String DISK = "disk";
    private static final String ABOUT = "about";
    /// The suffix of an incomplete directory.
    private static final String UNFINISHED = ".unfinished";

    public MachineSpec spec() {
        return description.spec();
    }

    /// What [Devices#keep] kept.
    public Path disk() {
        return folder.resolve(DISK);
    }

    /// The state that was captured while the VM was paused.
    ///
    /// @param disk empty if the machine ends here: then its disk is what it is
    private record Still(Optional<Devices.Kept> disk, byte[] devices) {}

    /// The VM runs while most of its memory is copied, and again while its disk is. It is paused for the rest of
    /// the memory and for its devices.
    ///
    /// @param goesOn if false, the VM stays paused and its disk is not copied
    static Snapshot take(VirtualMachine machine, Path folder, boolean goesOn) throws IOException {
        machine.qemuProcess().description.requireResumable();
        if (Files.exists(folder)) {
            throw new IOException("The path " + folder + " already exists");
        }
        Path unfinished = unfinished(folder);
        FileTrees.delete(unfinished);
        AtomicFiles.createFolders(unfinished);
        try {
            Path memory = unfinished.resolve(MEMORY);
            long bytes = SparseFiles.copy(machine.memory().file(), memory);
            sync(memory);
            machine.qemuProcess().devices.flush();
            long begun = System.nanoTime();
            Still still = still(machine, unfinished, goesOn);
            Duration pause = Duration.ofNanos(System.nanoTime() - begun);
            Instant taken = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            if (still.disk().isPresent()) {
                try (Devices.Kept disk = still.disk().get()) {
                    bytes += disk.finish();
                }
                sync(memory);
            }
            AtomicFiles.write(unfinished.resolve(DEVICES), still.devices());
            AtomicFiles.write(unfinished.resolve(DESCRIPTION), machine.description());
            var about = new LinkedHashMap<String, Object>();
            about.put("taken", taken);
            about.put("bytes", bytes + still.devices().length);
            about.put("pauseMillis", pause.toMillis());
            AtomicFiles.write(unfinished.resolve(ABOUT), Json.write(about));
            // A VM that is suspended has only the seconds in which its node stops.
            if (goesOn) {
                SnapshotChecksums.write(unfinished);
            }
            AtomicFiles.move(unfinished, folder);
            return read(folder);
        } finally {
            FileTrees.delete(unfinished);
        }
    }

    private static Still still(VirtualMachine machine, Path folder, boolean goesOn) throws IOException {
        Optional<Devices.Kept> disk = Optional.empty();
        Still still = null;
        long turn = machine.pauseAlone();
        try {
            SparseFiles.copy(machine.memory().file(), folder.resolve(MEMORY));
            if (goesOn) {
                disk = Optional.of(machine.qemuProcess().devices.keep(folder.resolve(DISK)));
            }
            byte[] devices = machine.devices();
            if (!machine.stoodStill(turn)) {
                throw new IOException(
                        machine.name() + " resumed during the snapshot: it is being stopped or restarted");
            }
            still = new Still(disk, devices);
            return still;
        } finally {
            if (still == null && disk.isPresent()) {
                disk.get().close();
            }
            if (still == null || goesOn) {
                machine.resume();
            }
        }
    }

    private static void sync(Path path) throws IOException {
        try (SteadyFile file = SteadyFile.open(path)) {
            file.sync();
        }
    }

    /// @throws IOException in one line for people, if there is none
    public static Snapshot read(Path folder) throws IOException {
        Description description = Description.read(Files.readAllBytes(folder.resolve(DESCRIPTION)));
        String about = Files.readString(folder.resolve(ABOUT), StandardCharsets.UTF_8);
        try {
            if (JsonText.parse(about) instanceof Map<?, ?> map
                    && map.get("taken") instanceof String taken
                    && map.get("bytes") instanceof Long bytes
                    && map.get("pauseMillis") instanceof Long pause) {
                return new Snapshot(folder, description, Instant.parse(taken), bytes, Duration.ofMillis(pause));
            }
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw new IOException(folder + " is not a snapshot: " + e.getMessage(), e);
        }
        throw new IOException(folder + " is not a snapshot: it has no timestamp");
    }

    private static Path unfinished(Path folder) {
        return folder.resolveSibling(folder.getFileName() + UNFINISHED);
    }

    /// Whether a directory is left over from an incomplete or partly deleted snapshot.
    public static boolean isUnfinished(Path folder) {
        return folder.getFileName().toString().endsWith(UNFINISHED);
    }

    /// Deletes one, also if it cannot be read. Nobody ever finds half of it.
    public static void delete(Path folder) throws IOException {
        Path unfinished = unfinished(folder);
        FileTrees.delete(unfinished);
        AtomicFiles.move(folder, unfinished);
        FileTrees.delete(unfinished);
    }

    VirtualMachine restore(Machines machines) throws IOException {
        try (Waiting waiting = machines.waiting(spec().name(), description.bytes())) {
            SparseFiles.copy(folder.resolve(MEMORY), waiting.memory());
            return waiting.start(Files.readAllBytes(folder.resolve(DEVICES)));
        }
    }
}
