package network.mycelium.telemetry.core.series;

import java.util.Arrays;
import network.mycelium.telemetry.series.Labels;

/// Compresses samples without loss, as in "Gorilla: A Fast, Scalable, In-Memory Time Series Database" (Pelkonen et al.,
/// 2015): the difference between time differences, and the XOR of consecutive values.
public final class ChunkEncoder {
    /// The sizes of a time's difference of differences, after one to four leading ones.
    static final int[] TIME_BITS = {7, 14, 24, 64};

    private static final int WINDOW_BITS = 11;

    private byte[] bytes = new byte[16];
    private int position;
    private int count;
    private long firstTime;
    private long time;
    private long delta;
    private long value;
    private int leading;
    private int trailing;

    public int count() {
        return count;
    }

    /// The size of the compressed samples.
    public int bytes() {
        return (position + 7) >>> 3;
    }

    /// Adds a sample that is later than the last one.
    public void add(long nextTime, double nextValue) {
        long bits = Double.doubleToRawLongBits(nextValue);
        if (count++ == 0) {
            firstTime = nextTime;
            write(bits, 64);
        } else {
            writeTime(nextTime - time - delta);
            delta = nextTime - time;
            writeValue(bits ^ value);
        }
        time = nextTime;
        value = bits;
    }

    private void writeTime(long difference) {
        if (difference == 0) {
            write(0, 1);
            return;
        }
        int needed = 65 - Long.numberOfLeadingZeros(difference < 0 ? ~difference : difference);
        int size = 0;
        while (TIME_BITS[size] < needed) {
            size++;
        }
        write(-1, size + 1);
        write(0, size + 1 < TIME_BITS.length ? 1 : 0);
        write(difference, TIME_BITS[size]);
    }

    private void writeValue(long xor) {
        if (xor == 0) {
            write(0, 1);
            return;
        }
        int nextLeading = Math.min(31, Long.numberOfLeadingZeros(xor));
        int nextTrailing = Long.numberOfTrailingZeros(xor);
        // Unlike the paper, this also leaves a window that is too wide: one outlier would inflate the whole chunk.
        int waste = nextLeading - leading + nextTrailing - trailing;
        if (nextLeading >= leading && nextTrailing >= trailing && waste <= WINDOW_BITS) {
            write(0b10, 2);
        } else {
            leading = nextLeading;
            trailing = nextTrailing;
            write(0b11, 2);
            write((long) leading << 6 | (63 - leading - trailing), WINDOW_BITS);
        }
        write(xor >>> trailing, 64 - leading - trailing);
    }

    private void write(long bits, int length) {
        if (position + length > bytes.length * 8) {
            bytes = Arrays.copyOf(bytes, bytes.length + bytes.length / 2 + 8);
        }
        int left = length;
        while (left > 0) {
            int free = 8 - (position & 7);
            int taken = Math.min(free, left);
            left -= taken;
            int part = (int) (bits >>> left) & ((1 << taken) - 1);
            bytes[position >>> 3] |= (byte) (part << (free - taken));
            position += taken;
        }
    }

    /// A copy of the samples so far.
    public Chunk chunk(Labels labels) {
        return new Chunk(labels, firstTime, time, count, Arrays.copyOf(bytes, bytes()));
    }
}
