package network.mycelium.ipfs.replication.mfs;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// The changes that a version includes: for each writer, how many. Immutable.
public record VectorClock(Map<Long, Long> counts) {
    static final VectorClock EMPTY = new VectorClock(Map.of());

    public VectorClock {
        counts = Map.copyOf(counts);
    }

    /// Whether this clock includes all changes of the other one.
    public boolean covers(VectorClock other) {
        return other.counts.entrySet().stream().allMatch(one -> covers(new Dot(one.getKey(), one.getValue())));
    }

    boolean covers(Dot dot) {
        return counts.getOrDefault(dot.writer(), 0L) >= dot.count();
    }

    Dot next(long writer) {
        return new Dot(writer, counts.getOrDefault(writer, 0L) + 1);
    }

    VectorClock with(Dot dot) {
        return join(new VectorClock(Map.of(dot.writer(), dot.count())));
    }

    VectorClock join(VectorClock other) {
        Map<Long, Long> all = new HashMap<>(counts);
        other.counts.forEach((writer, count) -> all.merge(writer, count, Math::max));
        return new VectorClock(all);
    }

    byte[] toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(counts.size() * Dot.BYTES);
        new TreeMap<>(counts).forEach((writer, count) -> bytes.putLong(writer).putLong(count));
        return bytes.array();
    }

    static VectorClock parse(byte[] bytes) {
        if (bytes.length % Dot.BYTES != 0) {
            throw new IllegalArgumentException("A vector clock cannot have %d bytes".formatted(bytes.length));
        }
        Map<Long, Long> counts = new HashMap<>();
        for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
            counts.put(in.getLong(), in.getLong());
        }
        return new VectorClock(counts);
    }
}
