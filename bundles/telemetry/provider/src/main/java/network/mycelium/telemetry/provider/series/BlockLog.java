package network.mycelium.telemetry.provider.series;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.telemetry.core.series.Chunk;
import network.mycelium.telemetry.core.series.Retention;
import network.mycelium.telemetry.core.series.Segments;
import network.mycelium.telemetry.core.wire.BlockIndex;
import network.mycelium.telemetry.core.wire.ReplicaPosition;
import network.mycelium.telemetry.core.wire.SegmentSummary;

/// The older samples of a store. A block is a run of segments, ordered by metric name, and then its index.
///
/// One thread at a time may write. Any thread may read.
final class BlockLog {
    /// The first byte of a block index. The zlib format never starts with it.
    private static final byte INDEX = 1;
    /// A query of one series decompresses this much per block.
    private static final int SEGMENT_BYTES = 96 << 10;

    private static final int APPEND_BYTES = 256 << 10;

    /// A segment, and its index in the log.
    record Entry(long index, SegmentSummary summary) {}

    private final Log log;
    private final Map<String, ReplicaPosition> positions = new HashMap<>();
    private volatile List<Entry> entries;

    /// @param damaged receives a sentence for each record that cannot be read
    BlockLog(Log log, Consumer<String> damaged) {
        this.log = log;
        List<Entry> found = new ArrayList<>();
        long end = log.next();
        for (long index = log.next() - 1; index >= log.first(); index--) {
            try {
                index = load(index, found);
            } catch (DamagedException | IllegalArgumentException e) {
                damaged.accept(e.getMessage());
                end = end == index + 1 && e instanceof DamagedException ? index : end;
            }
        }
        // A log with a damaged end refuses new records.
        if (end < log.next()) {
            log.truncateFrom(end);
        }
        entries = List.copyOf(found.reversed());
    }

    /// Adds the entries that a record describes, the newest first, and returns the index of the oldest.
    private long load(long index, List<Entry> found) {
        byte[] record = log.read(index, 1).getFirst();
        if (record.length == 0 || record[0] != INDEX) {
            // A crash or damage took the index of this block.
            found.add(new Entry(index, Segments.summary(Segments.decode(record).chunks(), record.length)));
            return index;
        }
        BlockIndex block;
        try {
            block = BlockIndex.parser().parseFrom(record, 1, record.length - 1);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("The block index in record " + index + " is invalid.", e);
        }
        block.getPositionsMap().forEach(positions::putIfAbsent);
        long at = index;
        for (SegmentSummary summary : block.getSegmentsList().reversed()) {
            if (--at >= log.first()) {
                found.add(new Entry(at, summary));
            }
        }
        return at;
    }

    /// The positions that the blocks held when the log was opened.
    Map<String, ReplicaPosition> positions() {
        return Map.copyOf(positions);
    }

    List<Entry> entries() {
        return entries;
    }

    long bytes() {
        return log.bytes();
    }

    /// The index after the last segment.
    long end() {
        return log.next();
    }

    /// Writes a block. The oldest segments make room for it.
    void write(List<Chunk> chunks, Map<String, ReplicaPosition> reached) {
        List<Chunk> sorted = new ArrayList<>(chunks);
        sorted.sort(
                Comparator.comparing((Chunk chunk) -> chunk.labels().metric()).thenComparing(Chunk::labels));
        BlockIndex.Builder block = BlockIndex.newBuilder().putAllPositions(reached);
        List<byte[]> records = new ArrayList<>();
        for (List<Chunk> group : Segments.divide(sorted, SEGMENT_BYTES)) {
            records.add(Segments.encode(group, Map.of()));
            block.addSegments(Segments.summary(group, records.getLast().length));
        }
        records.add(ByteString.copyFrom(new byte[] {INDEX})
                .concat(block.build().toByteString())
                .toByteArray());
        long first = log.next();
        try {
            append(records);
        } catch (StorageException e) {
            if (log.next() > first) {
                log.truncateFrom(first);
            }
            throw e;
        }
        Stream<Entry> added =
                IntStream.range(0, block.getSegmentsCount()).mapToObj(i -> new Entry(first + i, block.getSegments(i)));
        entries = Stream.concat(entries.stream(), added).toList();
    }

    private void append(List<byte[]> records) {
        int start = 0;
        long bytes = 0;
        for (int i = 0; i < records.size(); i++) {
            bytes += records.get(i).length + 64;
            if (bytes >= APPEND_BYTES || i == records.size() - 1) {
                makeRoom(bytes);
                log.append(records.subList(start, i + 1));
                start = i + 1;
                bytes = 0;
            }
        }
    }

    private void makeRoom(long bytes) {
        // The log grows its files ahead of the records.
        long limit = log.quota() - log.quota() / 16 - (1 << 20);
        while (log.bytes() + bytes > limit && !entries.isEmpty()) {
            drop(Math.max(1, entries.size() / 64));
        }
    }

    void expire(long now, long retention) {
        drop(Retention.expired(entries.stream().map(Entry::summary).toList(), now, retention));
    }

    private void drop(int count) {
        if (count > 0) {
            long end = entries.get(count - 1).index + 1;
            entries = List.copyOf(entries.subList(count, entries.size()));
            log.truncateBefore(end);
        }
    }

    /// The bytes of a segment; empty if it was dropped meanwhile.
    ///
    /// @throws DamagedException if it is damaged
    Optional<byte[]> read(Entry entry) {
        try {
            return log.read(entry.index, 1).stream().findFirst();
        } catch (IndexOutOfBoundsException e) {
            if (entry.index < log.first()) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
