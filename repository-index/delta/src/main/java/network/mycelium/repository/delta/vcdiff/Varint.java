package network.mycelium.repository.delta.vcdiff;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// The integers of RFC 3284: seven bits a byte, the most significant first.
public final class Varint {
    private static final int MAX_BYTES = 5;

    private Varint() {}

    static int length(int value) {
        return Math.max(1, Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(value), 7));
    }

    /// @param value not negative
    public static void write(OutputStream out, int value) throws IOException {
        for (int shift = 7 * (length(value) - 1); shift > 0; shift -= 7) {
            out.write(value >>> shift | 0x80);
        }
        out.write(value & 0x7f);
    }

    /// @throws IOException if the input ends, or the value exceeds 31 bits
    public static int read(InputStream in) throws IOException {
        long value = 0;
        for (int i = 0; i < MAX_BYTES; i++) {
            int next = readByte(in);
            value = value << 7 | (next & 0x7f);
            if (next < 0x80 && value <= Integer.MAX_VALUE) {
                return (int) value;
            }
        }
        throw new IOException("the delta has an integer of more than 31 bits");
    }

    /// @throws EOFException if the input ends
    public static int readByte(InputStream in) throws IOException {
        int next = in.read();
        if (next < 0) {
            throw new EOFException("the delta is truncated");
        }
        return next;
    }
}
