package network.mycelium.storage.provider.blocks;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import network.mycelium.storage.provider.disk.Disk;

/// The segments, the journal and the index of one store, as they were found or made.
final class BlockFiles {
    private static final Logger LOG = System.getLogger(BlockFiles.class.getName());

    final Disk disk;
    final LongSupplier salts;
    final BlockJournal journal;
    final BlockIndex index;
    final List<String> problems;
    /// By number; the last one is written to.
    final ConcurrentSkipListMap<Integer, BlockSegment> segments = new ConcurrentSkipListMap<>();

    /// Without any block that counts, and about to be deleted. Checkpoints know them until then: a file that they did
    /// not know would bring its removed blocks back.
    private final Set<BlockSegment> leaving = ConcurrentHashMap.newKeySet();

    /// Blocks that went since a compaction began; null while there is none. Only who changes blocks looks at it.
    Set<Key> left;

    private long checkpoint;
    private int number;

    BlockFiles(
            Disk disk,
            LongSupplier salts,
            BlockJournal journal,
            BlockIndex index,
            List<BlockSegment> found,
            List<String> problems) {
        this.disk = disk;
        this.salts = salts;
        this.journal = journal;
        this.index = index;
        this.problems = problems;
        this.checkpoint = index.checkpoint();
        found.forEach(segment -> segments.put(segment.number(), segment));
        this.number = Math.max(index.nextNumber(), segments.isEmpty() ? 1 : segments.lastKey() + 1);
    }

    long bytes() {
        return segments.values().stream().mapToLong(BlockSegment::end).sum();
    }

    long garbage() {
        return segments.values().stream().mapToLong(BlockSegment::garbage).sum();
    }

    /// The one that is written to; null if there is none.
    BlockSegment last() {
        var last = segments.lastEntry();
        return last == null ? null : last.getValue();
    }

    /// A block counts no more. The journal is told before.
    void forget(byte[] key) {
        Location at = index.find(key);
        index.remove(key);
        BlockSegment segment = segments.get(at.segment());
        if (segment != null) {
            segment.live().addAndGet(-BlockFrame.extent(key.length, at.length()));
        }
        if (left != null) {
            left.add(new Key(key));
        }
    }

    /// Takes the next number. None is taken twice, even after its segment went: places in the index are told by it.
    int takeNumber() {
        return number++;
    }

    /// What has the salt; null if nothing does.
    BlockSegment bySalt(long salt) {
        return segments.values().stream()
                .filter(s -> s.salt() == salt)
                .findFirst()
                .orElse(null);
    }

    /// A segment for what comes next, on the disk when this returns.
    BlockSegment begin() throws IOException {
        int fresh = takeNumber();
        long salt = salts.getAsLong();
        String name = BlockSegment.name(fresh, salt);
        try {
            BlockSegment segment = BlockSegment.create(disk, name, fresh, salt, List.of());
            disk.sync();
            segments.put(fresh, segment);
            return segment;
        } catch (IOException e) {
            discard(name, e);
            throw e;
        }
    }

    void discard(String name, IOException cause) {
        try {
            disk.delete(name);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /// Makes room in memory while many blocks are found again.
    void flush() {
        index.flush(checkpoint + 1);
    }

    /// All that is known now is on the disk, and is found when the store is opened again without reading blocks.
    void checkpoint() throws IOException {
        for (BlockSegment segment : segments.values()) {
            segment.sync();
        }
        long next = checkpoint + 1;
        index.flush(next);
        long kept = -1;
        if (journal.isLong(index.pinCount() + index.noteCount())) {
            Map<Long, BlockIndex.Known> known = known();
            kept = journal.rewrite(known.keySet(), index);
        }
        index.checkpoint(next, journal.next(), number, known());
        journal.append(List.of(new BlockJournal.Checkpoint(next)));
        checkpoint = next;
        if (kept >= 0) {
            journal.drop(kept);
        }
    }

    private Map<Long, BlockIndex.Known> known() {
        Map<Long, BlockIndex.Known> known = new HashMap<>();
        leaving.forEach(s -> known.put(s.salt(), new BlockIndex.Known(s.end(), 0)));
        segments.values()
                .forEach(s -> known.put(
                        s.salt(), new BlockIndex.Known(s.end(), s.live().get())));
        return known;
    }

    /// Nothing is read from them or written to them from now on. While nobody else changes anything.
    void leave(Collection<BlockSegment> empty) {
        leaving.addAll(empty);
        empty.forEach(segment -> segments.remove(segment.number()));
    }

    /// Deletes the segments that [left][#leave] before, without blocking other threads.
    void delete(Collection<BlockSegment> gone) throws IOException {
        for (BlockSegment segment : gone) {
            segment.delete(disk);
        }
        disk.sync();
        gone.forEach(leaving::remove);
    }

    void close() {
        index.close();
        journal.close();
        List<BlockSegment> open = new ArrayList<>(segments.values());
        open.addAll(leaving);
        for (BlockSegment segment : open) {
            try {
                segment.close();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "{0} in {1} did not close: {2}", segment.name(), disk.place(), e.getMessage());
            }
        }
    }
}
