package network.mycelium.containers.provider.machine.compat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mycelium.containers.runtime.supervise.Folders;

/// Reads the marker files by which format 2 described a disk.
public final class LegacyDisks {
    /// Exists in a copy, and is empty until the copy is complete.
    private static final String COPY = "copy";
    /// Has the fencing token of the last run from the disk.
    private static final String RUN = "run";
    /// Has the token of the last run on another node. The deployment's uid follows in the name.
    private static final String LATEST = "latest-";

    private LegacyDisks() {}

    /// Whether a standby received all of the disk.
    public static boolean isCopy(Path folder) throws IOException {
        Path copy = folder.resolve(COPY);
        return Files.exists(copy) && Files.size(copy) > 0;
    }

    /// Whether a VM ran from the disk on this node.
    public static boolean isOriginal(Path folder) {
        return !Files.exists(folder.resolve(COPY)) && Files.exists(folder.resolve("map"));
    }

    /// The disk that the VM last ran from here, unless it is known to have run elsewhere since.
    public static <D> Optional<D> primary(List<D> disks, Function<D, Path> folder, Predicate<D> isOriginal)
            throws IOException {
        D newest = null;
        long run = -1;
        long elsewhere = 0;
        for (D disk : disks) {
            long token = token(folder.apply(disk).resolve(RUN));
            if (isOriginal.test(disk) && token >= run) {
                newest = disk;
                run = token;
            }
            for (Path file : Folders.within(folder.apply(disk))) {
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
