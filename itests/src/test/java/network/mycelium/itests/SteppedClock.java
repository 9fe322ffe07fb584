package network.mycelium.itests;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A wall clock for nodes, which a test sets while they run. Requires gcc.
final class SteppedClock {
    private final Path library;
    private final Path file;

    /// It begins with the real time.
    SteppedClock(Path directory) throws Exception {
        this.library = Files.createDirectories(directory).resolve("clock.so");
        this.file = directory.resolve("offset");
        Path source = ForeignPeers.checkout().resolve("itests/fixtures/stepped-clock.c");
        InstalledDistribution.execute(Map.of(), "gcc", "-shared", "-fPIC", "-o", library, source)
                .ok();
        set(Duration.ZERO);
    }

    /// What the command line of a node with this clock begins with.
    List<String> prefix() {
        return List.of("env", "LD_PRELOAD=" + library, "CLOCK_FILE=" + file);
    }

    /// @param offset from the real time
    void set(Duration offset) throws IOException {
        ByteBuffer seconds = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        // Without truncation, because nodes have the file mapped.
        Files.write(file, seconds.putLong(offset.toSeconds()).array(), CREATE, WRITE);
    }
}
