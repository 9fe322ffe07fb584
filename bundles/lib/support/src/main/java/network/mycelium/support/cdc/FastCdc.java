package network.mycelium.support.cdc;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/// Content-defined chunking: FastCDC (Xia et al., USENIX ATC 2016) with normalization level 2. A change in one place
/// leaves the chunks elsewhere as they were. A chunk has a quarter to four times the usual size; the last may be
/// shorter.
///
/// A chunk ends after the byte at which the highest bits of the rolling hash are zero: two bits more than the usual
/// size has before that size, and two fewer after it. Not thread-safe.
public final class FastCdc {
    /// The factor between the usual size and the smallest or largest one.
    public static final int SPREAD = 4;

    private static final int LEVEL = 2;

    private final InputStream in;
    private final int usual;
    private final long[] gear;
    private final byte[] buffer;
    private int begin;
    private int end;

    /// @param in the caller closes it
    /// @param usual bytes; a power of two from 64 to 2^27
    /// @param gear a random number for each of the 256 byte values. It is part of the caller's format
    public FastCdc(InputStream in, int usual, long[] gear) {
        if (Integer.bitCount(usual) != 1 || usual < 64 || usual > 1 << 27 || gear.length != 256) {
            throw new IllegalArgumentException(
                    "Invalid chunking by %d bytes and %d numbers: expected a power of two from 64 to 2^27, and 256"
                            .formatted(usual, gear.length));
        }
        this.in = in;
        this.usual = usual;
        this.gear = gear.clone();
        this.buffer = new byte[2 * SPREAD * usual];
    }

    /// The next chunk; empty at the end of the stream.
    public byte[] next() throws IOException {
        int most = SPREAD * usual;
        if (end - begin < most) {
            System.arraycopy(buffer, begin, buffer, 0, end - begin);
            end -= begin;
            begin = 0;
            end += in.readNBytes(buffer, end, buffer.length - end);
        }
        int cut = cut(begin, Math.min(end, begin + most));
        byte[] piece = Arrays.copyOfRange(buffer, begin, cut);
        begin = cut;
        return piece;
    }

    private int cut(int from, int to) {
        int bits = Integer.numberOfTrailingZeros(usual);
        int at = Math.min(to, from + usual / SPREAD);
        long hash = 0;
        int middle = Math.min(to, from + usual);
        for (int strict = Long.SIZE - bits - LEVEL; at < middle; ) {
            hash = (hash << 1) + gear[buffer[at++] & 0xff];
            if (hash >>> strict == 0) {
                return at;
            }
        }
        for (int easy = Long.SIZE - bits + LEVEL; at < to; ) {
            hash = (hash << 1) + gear[buffer[at++] & 0xff];
            if (hash >>> easy == 0) {
                return at;
            }
        }
        return to;
    }
}
