package network.mycelium.containers.images.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;

/// A blob that is not there as a whole yet. It may be closed and gone on with later. Threading: one writer at a time.
public final class Incoming implements AutoCloseable {
    private static final int BUFFER = 1 << 16;
    /// Space is asked for in steps of this many bytes.
    private static final long STEP = 1L << 20;

    private final Path file;
    private final Space space;
    private final FileChannel channel;
    private final MessageDigest algorithm = Digest.algorithm();
    private long size;
    private long taken;

    /// @param file is appended to if it exists; its bytes are already counted
    Incoming(Path file, Space space) throws IOException {
        this.file = file;
        this.space = space;
        this.channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
            while (channel.read(buffer) >= 0) {
                algorithm.update(buffer.flip());
                buffer.clear();
            }
            size = channel.position();
            taken = size;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /// How many bytes are there.
    public long size() {
        return size;
    }

    /// Adds what a stream has.
    ///
    /// @param max how large the whole blob may become; what is more is not read
    /// @throws ImageFault if there is no room
    /// @throws IOException if the stream ends in another way than by its end; what came until then counts
    public void add(InputStream in, long max) throws IOException {
        byte[] buffer = new byte[BUFFER];
        for (int n; size < max && (n = in.read(buffer, 0, (int) Math.min(buffer.length, max - size))) >= 0; ) {
            if (size + n > taken) {
                long step = Math.max(n, Math.min(STEP, max - taken));
                space.take(step);
                taken += step;
            }
            ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, n);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            algorithm.update(buffer, 0, n);
            size += n;
        }
    }

    /// Restarts the download, because the received bytes were wrong.
    public void restart() throws IOException {
        channel.truncate(0);
        channel.position(0);
        algorithm.reset();
        space.give(taken);
        size = 0;
        taken = 0;
    }

    /// Ends the writing: all of it is on the disk.
    ///
    /// @return what its bytes come to
    Digest finish() throws IOException {
        Digest digest = Digest.of(algorithm);
        channel.force(true);
        close();
        return digest;
    }

    Path file() {
        return file;
    }

    /// Deletes what came.
    public void discard() throws IOException {
        channel.close();
        space.give(taken);
        size = 0;
        taken = 0;
        Files.deleteIfExists(file);
    }

    /// Retains the received bytes, so that the download can resume.
    @Override
    public void close() throws IOException {
        channel.close();
        space.give(taken - size);
        taken = size;
    }
}
