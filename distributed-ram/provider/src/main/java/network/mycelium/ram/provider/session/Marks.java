package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.files.AtomicFiles;

/// Records on disk the sessions in which this node continued alone, because the other node may ask at any later time.
/// Thread-safe.
public final class Marks {
    /// The latest ones. Each stands for a node that failed.
    private static final int MOST = 10_000;

    private final Path file;
    private final Set<Long> sessions = new LinkedHashSet<>();

    public Marks(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            Files.readAllLines(file).forEach(line -> sessions.add(Long.parseUnsignedLong(line, 16)));
        }
    }

    public synchronized boolean has(long session) {
        return sessions.contains(session);
    }

    /// When this returns, a power cut does not undo it.
    public synchronized void add(long session) throws IOException {
        sessions.add(session);
        if (sessions.size() > MOST) {
            sessions.remove(sessions.iterator().next());
        }
        write();
    }

    public synchronized void remove(long session) throws IOException {
        sessions.remove(session);
        write();
    }

    private void write() throws IOException {
        AtomicFiles.write(file, sessions.stream().map(Long::toHexString).collect(Collectors.joining("\n", "", "\n")));
    }
}
