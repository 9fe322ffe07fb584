package network.mycelium.updater;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import network.mycelium.updater.slot.Disk;

/// A disk that can lose its power, or fill up, at any step. After a power cut, each change that was not synced may be
/// lost: the content of a file, and each change of a directory.
final class FaultyDisk extends Disk {
    /// Ends the simulated node.
    static final class PowerCut extends Error {
        private static final long serialVersionUID = 1;
    }

    /// A change that is durable once `owner` is synced.
    ///
    /// @param from for a rename or a deletion, where the file was; null for a new file
    /// @param replaced where the file that a rename replaced is kept, or null
    private record Change(Path owner, Path path, Path from, Path replaced) {}

    private final Path trash;
    private final List<Change> unsynced = new ArrayList<>();
    /// The steps so far, also those of the script.
    int steps;

    int cutAt = -1;
    /// From this step on, nothing can be created.
    int fullAt = Integer.MAX_VALUE;

    long free = Long.MAX_VALUE / 2;
    private boolean off;

    FaultyDisk(Path trash) throws IOException {
        this.trash = Files.createDirectories(trash);
    }

    private void step(boolean needsSpace) throws IOException {
        off = off || ++steps == cutAt;
        if (off) {
            throw new PowerCut();
        }
        if (needsSpace && steps >= fullAt) {
            throw new IOException("No space left on device");
        }
    }

    private void created(Path path) {
        unsynced.add(new Change(path.getParent(), path, null, null));
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        step(true);
        super.createDirectory(directory);
        created(directory);
    }

    @Override
    public void write(Path file, InputStream content, boolean executable) throws IOException {
        step(true);
        super.write(file, content, executable);
        created(file);
        unsynced.add(new Change(file, file, null, null));
    }

    @Override
    public void link(Path link, Path target) throws IOException {
        step(true);
        super.link(link, target);
        created(link);
    }

    @Override
    public void sync(Path path) throws IOException {
        step(false);
        unsynced.removeIf(change -> change.owner().equals(path));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        step(false);
        Path replaced = Files.exists(to) ? discard(to) : null;
        super.rename(from, to);
        // What was not synced within it moves with it.
        unsynced.replaceAll(change -> change.owner().startsWith(from) && change.from() == null
                ? new Change(moved(change.owner(), from, to), moved(change.path(), from, to), null, null)
                : change);
        unsynced.add(new Change(to.getParent(), to, from, replaced));
    }

    private static Path moved(Path path, Path from, Path to) {
        return to.resolve(from.relativize(path));
    }

    @Override
    public void delete(Path path) throws IOException {
        step(false);
        unsynced.removeIf(change -> change.owner().equals(path));
        unsynced.add(new Change(path.getParent(), discard(path), path, null));
    }

    @Override
    public long freeBytes(Path directory) {
        return free;
    }

    private Path discard(Path path) throws IOException {
        return Files.move(path, trash.resolve(UUID.randomUUID().toString()));
    }

    /// Loses some of what was not synced, and has power again.
    void recover(Random random) throws IOException {
        for (Change change : unsynced.reversed()) {
            if (random.nextBoolean() && Files.exists(change.path(), LinkOption.NOFOLLOW_LINKS)) {
                undo(change, random);
            }
        }
        unsynced.clear();
        off = false;
        cutAt = -1;
    }

    private void undo(Change change, Random random) throws IOException {
        if (change.owner().equals(change.path())) {
            try (var file = FileChannel.open(change.path(), StandardOpenOption.WRITE)) {
                file.truncate(random.nextLong(Math.max(1, file.size())));
            }
        } else if (change.from() == null) {
            discard(change.path());
        } else if (Files.exists(change.from().getParent()) && Files.notExists(change.from())) {
            Files.move(change.path(), change.from());
            if (change.replaced() != null) {
                Files.move(change.replaced(), change.path());
            }
        }
    }
}
