package network.mycelium.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A file that is read and written at any place. Thread-safe; an interrupt ends no call.
///
/// Java closes a [FileChannel] for all threads when one thread that uses it is interrupted; this class then reopens it.
/// Every call names its position in the file, so it can be repeated.
public final class SteadyFile implements AutoCloseable {
    private final Path path;
    private final OpenOption[] options;
    private volatile FileChannel channel;
    private boolean closed;

    private SteadyFile(Path path, OpenOption... options) throws IOException {
        this.path = path;
        this.options = options;
        this.channel = FileChannel.open(path, options);
    }

    /// @param path a file that is there
    public static SteadyFile open(Path path) throws IOException {
        return new SteadyFile(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /// For reading alone.
    public static SteadyFile read(Path path) throws IOException {
        return new SteadyFile(path, StandardOpenOption.READ);
    }

    private interface Call<T> {
        T on(FileChannel channel) throws IOException;
    }

    private <T> T uninterrupted(Call<T> call) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                interrupted |= Thread.interrupted();
                FileChannel current = channel;
                try {
                    return call.on(current);
                } catch (ClosedChannelException e) {
                    interrupted |= Thread.interrupted();
                    reopen(current, e);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized void reopen(FileChannel broken, ClosedChannelException cause) throws IOException {
        if (closed) {
            throw cause;
        }
        if (channel == broken) {
            channel = FileChannel.open(path, options);
        }
    }

    public long size() throws IOException {
        return uninterrupted(FileChannel::size);
    }

    /// Reads until the buffer or the file ends.
    ///
    /// @return how many bytes were read
    public int read(ByteBuffer into, long at) throws IOException {
        int start = into.position();
        return uninterrupted(c -> {
            into.position(start);
            while (into.hasRemaining() && c.read(into, at + into.position() - start) >= 0) {
                // Until there is no more.
            }
            return into.position() - start;
        });
    }

    /// Writes all of the buffer.
    public void write(ByteBuffer from, long at) throws IOException {
        int start = from.position();
        uninterrupted(c -> {
            from.position(start);
            while (from.hasRemaining()) {
                c.write(from, at + from.position() - start);
            }
            return true;
        });
    }

    public void truncate(long size) throws IOException {
        uninterrupted(c -> c.truncate(size));
    }

    /// All that was written is on the disk when this returns. Where this throws, nobody knows what is.
    ///
    /// It leaves out the times of the file, which would cost a second write. Its length is synced with its content.
    public void sync() throws IOException {
        uninterrupted(c -> {
            c.force(false);
            return true;
        });
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        channel.close();
    }
}
