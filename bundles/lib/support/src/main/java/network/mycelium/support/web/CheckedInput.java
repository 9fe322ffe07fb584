package network.mycelium.support.web;

import java.io.IOException;
import java.io.InputStream;

/// Counts the bytes of a stream, and checks the count after each read.
public final class CheckedInput extends InputStream {
    /// Ends a transfer by throwing.
    @FunctionalInterface
    public interface Check {
        /// @param count the bytes so far
        /// @param ended whether this read found the end of the stream
        void after(long count, boolean ended) throws IOException;
    }

    private final InputStream in;
    private final Check check;
    private long count;

    public CheckedInput(InputStream in, Check check) {
        this.in = in;
        this.check = check;
    }

    /// Reading more than `max` bytes fails with the message `excess`.
    public static InputStream limited(InputStream in, long max, String excess) {
        return new CheckedInput(in, (count, _) -> {
            if (count > max) {
                throw new IOException(excess);
            }
        });
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int size = in.read(buffer, offset, length);
        count += Math.max(size, 0);
        check.after(count, size < 0);
        return size;
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
