package network.mycelium.repository.delta.jar;

import java.io.IOException;
import java.io.OutputStream;

/// Refuses to write more than a limit.
final class LimitedOutput extends OutputStream {
    /// More bytes came than the limit allows.
    static final class ExceededException extends IOException {
        private static final long serialVersionUID = 1;

        ExceededException(long limit) {
            super("the output exceeds its limit of %d bytes".formatted(limit));
        }
    }

    private final OutputStream out;
    private final long limit;
    private long written;

    LimitedOutput(OutputStream out, long limit) {
        this.out = out;
        this.limit = limit;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        written += length;
        if (written > limit) {
            throw new ExceededException(limit);
        }
        out.write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }
}
