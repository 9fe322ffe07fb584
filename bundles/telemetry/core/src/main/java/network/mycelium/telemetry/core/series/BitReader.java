package network.mycelium.telemetry.core.series;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Reads bits, the most significant first. Zeros follow the last byte.
final class BitReader {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    private int position;

    BitReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /// @param count 1 to 64
    long read(int count) {
        if (count > 56) {
            return read(count - 32) << 32 | read(32);
        }
        long bits = peek() >>> (64 - count);
        position += count;
        return bits;
    }

    /// Counts ones up to a zero, which it also consumes, or up to a limit.
    int ones(int limit) {
        int ones = Math.min(Long.numberOfLeadingZeros(~peek()), limit);
        position += ones < limit ? ones + 1 : ones;
        return ones;
    }

    /// At least the next 57 bits, aligned left.
    private long peek() {
        int at = position >>> 3;
        long word = 0;
        if (at + Long.BYTES <= bytes.length) {
            word = (long) LONGS.get(bytes, at);
        } else {
            for (int i = 0; at + i < bytes.length; i++) {
                word |= (bytes[at + i] & 0xFFL) << (56 - 8 * i);
            }
        }
        return word << (position & 7);
    }
}
