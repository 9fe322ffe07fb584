package network.mycelium.ipfs.provider.mount;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.loop.ControlLoop;

/// Reads the content below `ipfs/` of a mount. It never changes, so lookups are cached. Thread-safe.
final class MountedContent implements AutoCloseable {
    private static final int MAX_PATHS = 4_096;
    /// Each open stream holds one block in memory.
    private static final int MAX_STREAMS = 16;

    private static final Duration IDLE = Duration.ofSeconds(10);

    /// A file that is being read. The next sequential read continues it, so blocks are fetched ahead and read once.
    private record Cursor(Cid file, long position, Reading reading, InputStream stream, long used) {}

    private final Content content;
    private final Duration timeout;
    private final Map<String, Stat> stats = new LinkedHashMap<>(16, 0.75f, true);
    private final Deque<Cursor> cursors = new ArrayDeque<>();
    private final ControlLoop reaper = ControlLoop.every("ipfs mount", IDLE, () -> closeIdle(IDLE));
    private boolean isClosed;

    MountedContent(Content content, Duration timeout) {
        this.content = content;
        this.timeout = timeout;
    }

    MountedContent start() {
        reaper.delayed().start();
        return this;
    }

    /// @param path `CID/NAME/...`
    /// @throws NoSuchFileException if there is no such entry
    Stat stat(String path) throws IOException {
        synchronized (stats) {
            Stat known = stats.get(path);
            if (known != null) {
                return known;
            }
        }
        try (Reading reading = content.read(timeout)) {
            Stat stat = reading.stat(find(reading, path));
            synchronized (stats) {
                stats.put(path, stat);
                if (stats.size() > MAX_PATHS) {
                    stats.remove(stats.keySet().iterator().next());
                }
            }
            return stat;
        }
    }

    private Cid find(Reading reading, String path) throws IOException {
        int slash = path.lastIndexOf('/');
        if (slash < 0) {
            try {
                return Cid.parse(path);
            } catch (IllegalArgumentException e) {
                throw new NoSuchFileException(path, null, e.getMessage());
            }
        }
        return new UnixFsReader(reading.blocks())
                .find(stat(path.substring(0, slash)).cid(), path.substring(slash + 1))
                .orElseThrow(() -> new NoSuchFileException(path))
                .cid();
    }

    /// The names in a directory, also those that no file can have.
    List<String> list(String path) throws IOException {
        try (Reading reading = content.read(timeout)) {
            return reading.list(stat(path).cid()).stream().map(Item::name).toList();
        }
    }

    String target(String path) throws IOException {
        try (Reading reading = content.read(timeout)) {
            return reading.target(stat(path).cid());
        }
    }

    /// Reads `count` bytes, or fewer at the end of the file.
    byte[] read(String path, long offset, int count) throws IOException {
        Stat file = stat(path);
        byte[] bytes = new byte[Math.clamp(file.size() - offset, 0, count)];
        if (bytes.length == 0) {
            return bytes;
        }
        Optional<Cursor> cursor = take(file.cid(), offset);
        Reading reading = cursor.map(Cursor::reading).orElseGet(() -> content.read(timeout));
        boolean isKept = false;
        try {
            InputStream stream =
                    cursor.isPresent() ? cursor.get().stream() : reading.open(file.cid(), offset, Long.MAX_VALUE);
            if (stream.readNBytes(bytes, 0, bytes.length) < bytes.length) {
                throw new EOFException(path + " ends before its declared size");
            }
            long position = offset + bytes.length;
            isKept = position < file.size()
                    && keep(new Cursor(file.cid(), position, reading, stream, System.nanoTime()));
            return bytes;
        } finally {
            if (!isKept) {
                reading.close();
            }
        }
    }

    private synchronized Optional<Cursor> take(Cid file, long position) {
        for (Iterator<Cursor> all = cursors.iterator(); all.hasNext(); ) {
            Cursor cursor = all.next();
            if (cursor.position() == position && cursor.file().equals(file)) {
                all.remove();
                return Optional.of(cursor);
            }
        }
        return Optional.empty();
    }

    private synchronized boolean keep(Cursor cursor) {
        if (isClosed) {
            return false;
        }
        cursors.addLast(cursor);
        if (cursors.size() > MAX_STREAMS) {
            cursors.removeFirst().reading().close();
        }
        return true;
    }

    private synchronized void closeIdle(Duration idle) {
        while (!cursors.isEmpty() && System.nanoTime() - cursors.getFirst().used() >= idle.toNanos()) {
            cursors.removeFirst().reading().close();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        reaper.close();
        closeIdle(Duration.ZERO);
    }
}
