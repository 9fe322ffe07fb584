package network.mycelium.repository.delta.jar;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/// Inflates the entries of a jar, and finds out how they were compressed.
final class Deflation {
    static final int BUFFER = 16 << 10;

    /// The usual ones first.
    private static final int[] LEVELS = {6, 9, 1, 5, 8, 7, 4, 3, 2};

    private Deflation() {}

    /// @return the number of bytes written
    /// @throws ZipException if the bytes are not exactly one deflate stream
    static long inflate(ByteBuffer compressed, OutputStream out) throws IOException {
        byte[] buffer = new byte[BUFFER];
        try (var inflater = new Inflater(true)) {
            inflater.setInput(compressed.duplicate());
            for (int n; (n = inflater.inflate(buffer)) > 0; ) {
                out.write(buffer, 0, n);
            }
            if (!inflater.finished() || inflater.getRemaining() > 0) {
                throw new DataFormatException("wrong length");
            }
            return inflater.getBytesWritten();
        } catch (DataFormatException e) {
            throw (ZipException) new ZipException("an entry of the base cannot be inflated").initCause(e);
        }
    }

    static boolean isValid(ByteBuffer compressed) throws IOException {
        try {
            inflate(compressed, OutputStream.nullOutputStream());
            return true;
        } catch (ZipException e) {
            return false;
        }
    }

    /// The level at which this Java writes the same bytes; empty if another compressor wrote them.
    static OptionalInt level(ByteBuffer compressed) throws IOException {
        for (int level : LEVELS) {
            if (reproduces(compressed, level)) {
                return OptionalInt.of(level);
            }
        }
        return OptionalInt.empty();
    }

    private static boolean reproduces(ByteBuffer compressed, int level) throws IOException {
        var comparison = new Comparison(compressed);
        try (var deflater = new Deflater(level, true)) {
            var out = new DeflaterOutputStream(comparison, deflater, BUFFER);
            inflate(compressed, out);
            out.finish();
            return comparison.isComplete();
        } catch (ZipException e) {
            return false;
        }
    }

    /// Throws a [ZipException] at the first bytes that differ from the expected ones.
    static final class Comparison extends OutputStream {
        private final ByteBuffer expected;
        private int position;

        Comparison(ByteBuffer expected) {
            this.expected = expected;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > expected.limit() - position
                    || !expected.slice(position, length).equals(ByteBuffer.wrap(bytes, offset, length))) {
                throw new ZipException("the bytes differ after offset " + position);
            }
            position += length;
        }

        boolean isComplete() {
            return position == expected.limit();
        }
    }
}
