package network.mycelium.telemetry.core.series;

import network.mycelium.telemetry.series.Labels;

/// Consecutive samples of one series, compressed by [ChunkEncoder]. Immutable.
public final class Chunk {
    /// The most samples of a chunk.
    public static final int MAX_SAMPLES = 1024;

    private final Labels labels;
    private final long firstTime;
    private final long lastTime;
    private final int count;
    private final byte[] bits;

    /// Receives decoded samples.
    @FunctionalInterface
    public interface Sink {
        void accept(long time, double value);
    }

    Chunk(Labels labels, long firstTime, long lastTime, int count, byte[] bits) {
        this.labels = labels;
        this.firstTime = firstTime;
        this.lastTime = lastTime;
        this.count = count;
        this.bits = bits;
    }

    public Labels labels() {
        return labels;
    }

    public long firstTime() {
        return firstTime;
    }

    public long lastTime() {
        return lastTime;
    }

    public int count() {
        return count;
    }

    byte[] bits() {
        return bits;
    }

    /// Approximates the memory that the chunk takes, without its labels.
    public int bytes() {
        return bits.length + 64;
    }

    public boolean overlaps(long from, long to) {
        return firstTime <= to && lastTime >= from;
    }

    public Chunk withLabels(Labels other) {
        return new Chunk(other, firstTime, lastTime, count, bits);
    }

    public Chunk withoutSamples() {
        return new Chunk(labels, firstTime, lastTime, 0, new byte[0]);
    }

    /// The samples of a period; both times are inclusive.
    public Chunk trimmed(long from, long to) {
        if (from <= firstTime && lastTime <= to) {
            return this;
        }
        var encoder = new ChunkEncoder();
        decode((time, value) -> {
            if (from <= time && time <= to) {
                encoder.add(time, value);
            }
        });
        return encoder.chunk(labels);
    }

    /// Decodes all samples. Invalid bits give meaningless samples and no exception.
    public void decode(Sink sink) {
        if (count == 0) {
            return;
        }
        var in = new BitReader(bits);
        long time = firstTime;
        long delta = 0;
        long value = in.read(64);
        int width = 64;
        int trailing = 0;
        sink.accept(time, Double.longBitsToDouble(value));
        for (int i = 1; i < count; i++) {
            int size = in.ones(ChunkEncoder.TIME_BITS.length);
            if (size > 0) {
                int length = ChunkEncoder.TIME_BITS[size - 1];
                delta += in.read(length) << (64 - length) >> (64 - length);
            }
            time += delta;
            int control = in.ones(2);
            if (control == 2) {
                int window = (int) in.read(11);
                width = (window & 63) + 1;
                trailing = 64 - (window >> 6) - width;
            }
            if (control > 0) {
                value ^= in.read(width) << trailing;
            }
            sink.accept(time, Double.longBitsToDouble(value));
        }
    }
}
