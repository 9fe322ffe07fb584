package network.mycelium.containers.provider.replicated.copy;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32C;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// A copy's [FlushHistory], overwritten in place. A flush changes only its first sector. Thread-safe.
///
/// It names the [CopyState] that it belongs to. An earlier release changes the image without it, and raises that state.
public final class HistoryFile implements Closeable {
    public static final String NAME = "history";
    private static final int BYTES = 4096;

    private final SteadyFile file;
    private final AtomicBoolean isDirty = new AtomicBoolean();
    /// Syncs beside the image's sync, so that a flush does not wait for the disk twice.
    private final ExecutorService syncer = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("volume-history").factory());

    public HistoryFile(Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        if (!Files.exists(path)) {
            AtomicFiles.write(path, new byte[BYTES]);
        }
        this.file = SteadyFile.open(path);
    }

    /// Empty if the file is missing or damaged, or an earlier release has opened the copy since.
    public static Optional<FlushHistory> read(Path directory, CopyState state) throws IOException {
        Path path = directory.resolve(NAME);
        ByteBuffer stored = ByteBuffer.wrap(Files.exists(path) ? Files.readAllBytes(path) : new byte[0]);
        if (stored.remaining() != BYTES || stored.getInt() != checksum(stored.array())) {
            return Optional.empty();
        }
        byte[] history = new byte[stored.getInt()];
        long version = stored.getLong();
        long serial = stored.getLong();
        stored.get(history);
        return version > state.version() || (version == state.version() && serial >= state.serial())
                ? Optional.of(MirrorCodec.history(history))
                : Optional.empty();
    }

    private static int checksum(byte[] stored) {
        var crc = new CRC32C();
        crc.update(stored, Integer.BYTES, BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }

    public void write(CopyState state, FlushHistory history) throws IOException {
        byte[] encoded = MirrorCodec.bytes(history);
        ByteBuffer stored = ByteBuffer.allocate(BYTES).putInt(0).putInt(encoded.length);
        stored.putLong(state.version()).putLong(state.serial()).put(encoded);
        file.write(stored.putInt(0, checksum(stored.array())).clear(), 0);
        isDirty.set(true);
    }

    public void sync() throws IOException {
        file.sync();
    }

    /// Syncs this file if it has changed, and another one meanwhile. Calls must not overlap.
    void syncWith(SteadyFile other) throws IOException {
        if (!isDirty.getAndSet(false)) {
            other.sync();
            return;
        }
        CompletableFuture<Void> own = CompletableFuture.runAsync(
                () -> {
                    try {
                        file.sync();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                syncer);
        other.sync();
        try {
            own.join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        syncer.shutdown();
        file.close();
    }
}
