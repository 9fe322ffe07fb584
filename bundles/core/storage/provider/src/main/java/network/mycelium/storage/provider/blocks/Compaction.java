package network.mycelium.storage.provider.blocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Gives the space of removed blocks back: what still counts in some segments is written to another one that
/// replaces them all, in the one step in which it gets its name. Others add, read and remove blocks while it is
/// written, but not to and from the segments that are copied: what goes there meanwhile is told to [BlockFiles#left].
final class Compaction {
    private static final int BUFFER = 256 << 10;

    /// A block and its place in the copy.
    private record Moved(Key key, Location to) {
        int extent() {
            return BlockFrame.extent(key.bytes().length, to.length());
        }
    }

    /// Sets a damaged block aside.
    interface Aside {
        void quarantine(byte[] key, Location at);
    }

    private final BlockFiles files;
    private final List<BlockSegment> sources;
    private final boolean isCopying;
    private final int number;
    private final long salt;
    private final List<Moved> moved = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
    private BlockSegment copy;

    private Compaction(BlockFiles files, List<BlockSegment> sources, boolean isCopying) {
        this.files = files;
        this.sources = sources;
        this.isCopying = isCopying;
        this.number = files.takeNumber();
        this.salt = files.salts.getAsLong();
    }

    /// Chooses segments, while nobody else changes anything. Where nothing counts, they are gone at once.
    ///
    /// @return null if there is nothing to be had
    static Compaction begin(BlockFiles files, int segmentBytes) throws IOException {
        List<BlockSegment> sources = sources(files, segmentBytes);
        if (sources.isEmpty()) {
            return null;
        }
        boolean isCopying = sources.stream().anyMatch(s -> s.live().get() > 0);
        if (!isCopying) {
            files.leave(sources);
        } else if (sources.contains(files.last())) {
            files.last().sync();
            files.begin();
        }
        files.left = new HashSet<>();
        return new Compaction(files, sources, isCopying);
    }

    /// Those with the least that counts, as long as that fits into one, and an eighth of them is garbage.
    private static List<BlockSegment> sources(BlockFiles files, int segmentBytes) {
        List<BlockSegment> candidates = files.segments.values().stream()
                .filter(s -> s.garbage() > s.end() / 8 || isLeftEmpty(files, s))
                .sorted(Comparator.comparingLong(s -> s.live().get()))
                .toList();
        List<BlockSegment> sources = new ArrayList<>();
        long live = 0;
        for (BlockSegment candidate : candidates) {
            long more = candidate.live().get();
            if (sources.size() < BlockSegment.MAX_REPLACED && (sources.isEmpty() || live + more <= segmentBytes)) {
                sources.add(candidate);
                live += more;
            }
        }
        return sources;
    }

    private static boolean isLeftEmpty(BlockFiles files, BlockSegment segment) {
        return segment.end() == BlockSegment.HEADER && segment.number() != files.segments.lastKey();
    }

    /// Whether these are the files that it began with.
    boolean isOf(BlockFiles now) {
        return files == now;
    }

    /// Copies the live blocks, without blocking other threads.
    void copy(Aside aside) throws IOException {
        if (!isCopying) {
            return;
        }
        List<Long> salts = sources.stream().map(BlockSegment::salt).toList();
        copy = BlockSegment.create(files.disk, BlockOpening.UNFINISHED, number, salt, salts);
        for (BlockSegment source : sources) {
            source.sync();
            BlockScan.run(source, BlockSegment.HEADER, false, met -> {
                BlockFrame frame = met.frame();
                var at = new Location(source.number(), met.offset(), frame.length());
                if (at.equals(files.index.find(frame.key()))) {
                    copy(source, at, frame.key(), frame, aside);
                }
            });
        }
        copy.sync();
        files.last().sync();
    }

    /// @param frame null if it cannot be read
    private void copy(BlockSegment source, Location at, byte[] key, BlockFrame frame, Aside aside) throws IOException {
        byte[] block = source.read(key, at);
        if (block == null) {
            aside.quarantine(key, at);
        } else {
            moved.add(new Moved(
                    new Key(key), copy.append(frame == null ? BlockFrame.of(key, block) : frame, block, buffer)));
        }
    }

    /// Puts the copy in the place of its sources, while nobody else changes anything.
    void publish(Aside aside) throws IOException {
        Set<Key> left = files.left;
        files.left = null;
        if (!isCopying) {
            return;
        }
        List<BlockJournal.Removed> gone = moved.stream()
                .filter(each -> left.contains(each.key()))
                .map(each -> new BlockJournal.Removed(
                        salt, each.to().offset(), each.key().bytes()))
                .toList();
        moved.removeIf(each -> left.contains(each.key()));
        if (sources.stream().mapToLong(s -> s.live().get()).sum() > live()) {
            copyMissed(aside);
        }
        // Before the copy counts: they would be back with it.
        files.journal.append(gone);
        // Who syncs looks after the last segment alone, which the copy may be from now on.
        files.last().sync();
        String name = BlockSegment.name(number, salt);
        files.disk.rename(BlockOpening.UNFINISHED, name);
        copy.close();
        BlockSegment named = BlockSegment.open(files.disk, name);
        named.live().set(live());
        files.segments.put(number, named);
        moved.forEach(each -> files.index.move(each.key(), each.to()));
        files.leave(sources);
    }

    private long live() {
        return moved.stream().mapToLong(Moved::extent).sum();
    }

    /// Blocks that the index finds where frames in front of them are damaged.
    private void copyMissed(Aside aside) throws IOException {
        Set<Key> here = moved.stream().map(Moved::key).collect(Collectors.toSet());
        List<byte[]> missed = new ArrayList<>();
        files.index.forEachBlock(key -> {
            int in = files.index.find(key).segment();
            if (sources.stream().anyMatch(source -> source.number() == in) && !here.contains(new Key(key))) {
                missed.add(key);
            }
            return true;
        });
        for (byte[] key : missed) {
            Location at = files.index.find(key);
            copy(files.segments.get(at.segment()), at, key, null, aside);
        }
        copy.sync();
    }

    /// Frees the disk space, without blocking other threads.
    void deleteSources() throws IOException {
        files.delete(sources);
    }

    /// Leaves all as it was, for the sources count until the copy has its name.
    void giveUp(Exception cause) {
        try {
            if (copy != null) {
                copy.close();
                files.disk.delete(BlockOpening.UNFINISHED);
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
