package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.provider.machine.StoredDisk.State;
import network.mycelium.containers.runtime.supervise.Folders;

/// Reads the marker files by which format 2 described a disk.
final class LegacyDisks {
    /// Exists in a copy, and is empty until the copy is complete.
    private static final String COPY = "copy";
    /// Has the fencing token of the last run from the disk.
    private static final String RUN = "run";
    /// Has the token of the last run on another node. The deployment's uid follows in the name.
    private static final String LATEST = "latest-";

    private LegacyDisks() {}

    static State state(Path folder) throws IOException {
        Path copy = folder.resolve(COPY);
        if (Files.exists(copy)) {
            return Files.size(copy) == 0 ? State.INCOMPLETE : State.COPY;
        }
        return Files.exists(folder.resolve("map")) ? State.ORIGINAL : State.INCOMPLETE;
    }

    /// The disk that the VM last ran from here, unless it is known to have run elsewhere since.
    static Optional<StoredDisk> primary(List<StoredDisk> disks) throws IOException {
        StoredDisk newest = null;
        long run = -1;
        long elsewhere = 0;
        for (StoredDisk disk : disks) {
            long token = token(disk.folder().resolve(RUN));
            if (disk.state() == State.ORIGINAL && token >= run) {
                newest = disk;
                run = token;
            }
            for (Path file : Folders.within(disk.folder())) {
                if (file.getFileName().toString().startsWith(LATEST)) {
                    elsewhere = Math.max(elsewhere, token(file));
                }
            }
        }
        return run < elsewhere ? Optional.empty() : Optional.ofNullable(newest);
    }

    private static long token(Path file) throws IOException {
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file)) : 0;
        } catch (NumberFormatException e) {
            throw new IOException("%s is damaged. Remove it: the disk beside it stays usable".formatted(file), e);
        }
    }
}
