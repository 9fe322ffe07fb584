package network.mycelium.launcher.framework;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import network.mycelium.files.FileTrees;
import network.mycelium.launcher.home.NodeHome;
import network.mycelium.launcher.log.NodeLog;

/// The directory of the framework's own storage, another one at each start: what an earlier start left goes when this
/// one is up, for emptying a directory takes time that a boot has not.
///
/// A start on a full disk finds room in the place of the earlier one's directory, and of a reserve: a file that only
/// takes space. The directory alone is not enough, for a crash or a write that failed may have left it smaller than it
/// must be.
final class ScratchStorage {
    private static final String PREFIX = "framework";
    /// Bytes that a start and its log surely find room in.
    private static final long ROOM = 16 << 20;
    /// Bytes of the reserve: the core's directories and files take less, in blocks of 4 KiB.
    static final int RESERVE = 512 << 10;
    /// Bytes that the reserve leaves to the rest of a start, such as the file that names the control socket.
    static final int SLACK = 16 << 10;

    private final Path work;
    private final Path folder;
    private final Path reserve;
    private final LongSupplier free;

    /// @param work holds the directories of all starts
    ScratchStorage(Path work) {
        this(work, work.toFile()::getUsableSpace);
    }

    /// @param free bytes that the disk has now
    ScratchStorage(Path work, LongSupplier free) {
        this.work = work;
        this.reserve = work.resolve("reserve");
        this.free = free;
        int number = 0;
        while (Files.exists(work.resolve(PREFIX + number))) {
            number++;
        }
        this.folder = work.resolve(PREFIX + number);
    }

    /// Does not exist yet.
    Path folder() {
        return folder;
    }

    /// Before the core is installed. On a disk that is nearly full the reserve and what an earlier start left go.
    void makeRoom() {
        if (free.getAsLong() >= ROOM) {
            return;
        }
        try {
            Files.deleteIfExists(reserve);
        } catch (IOException e) {
            NodeLog.launcher()
                    .log(
                            Level.WARNING,
                            "the disk is nearly full, and the reserve cannot be removed: {0}. Remove {1}, or make other room",
                            NodeHome.describe(e),
                            reserve);
        }
        removeOlder();
    }

    /// When the core is installed and before it starts, for its log and its database would use the room up.
    void keepReserve() {
        long kept = reserve.toFile().length();
        int more = (int) Math.min(RESERVE - kept, free.getAsLong() - SLACK);
        if (kept >= RESERVE || more <= 0) {
            return;
        }
        try {
            Files.write(reserve, new byte[more], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            NodeLog.launcher()
                    .log(
                            Level.WARNING,
                            "no room is kept for a start on a full disk: {0}. See that this user can write the file {1}",
                            NodeHome.describe(e),
                            reserve);
        }
    }

    /// What cannot be removed is in nobody's way, and is tried again at the next start.
    void removeOlder() {
        try (Stream<Path> all = Files.list(work)) {
            List<Path> older = all.filter(p -> p.getFileName().toString().startsWith(PREFIX) && !p.equals(folder))
                    .toList();
            for (Path old : older) {
                FileTrees.delete(old);
            }
        } catch (IOException e) {
            NodeLog.launcher().log(Level.WARNING, "an old framework storage stays", e);
        }
    }
}
