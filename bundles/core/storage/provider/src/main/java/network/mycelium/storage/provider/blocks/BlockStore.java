package network.mycelium.storage.provider.blocks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.provider.disk.Disk;
import network.mycelium.storage.provider.disk.FileTaker;

/// Blocks in segments. A block is added to the last segment and never changed; what was removed, pinned or
/// quarantined is in the journal; the index tells where each block is. Space comes back by [Compaction].
public final class BlockStore implements Blocks, AutoCloseable {
    /// A quarter of garbage is given back by itself.
    private static final int GARBAGE = 4;

    private final BlockStoreState state;
    private final BlockReader reader;
    private final BlockCompactor compactor;
    private final BlockWriter writer;

    private BlockStore(BlockStoreState state) {
        this.state = state;
        this.reader = new BlockReader(state);
        this.compactor = new BlockCompactor(state, reader);
        this.writer = new BlockWriter(state, compactor);
    }

    /// @param salts random numbers
    public static BlockStore open(Disk disk, Path indexFile, long quota, LongSupplier salts) throws IOException {
        return open(disk, indexFile, quota, 0, salts);
    }

    /// @param segment bytes after which another segment begins; 0: by the quota
    static BlockStore open(Disk disk, Path indexFile, long quota, int segment, LongSupplier salts) throws IOException {
        return new BlockStore(new BlockStoreState(disk, indexFile, quota, segment, salts));
    }

    @Override
    public byte[] put(byte[] block) {
        byte[] key = BlockHash.sha256(block);
        writer.add(key, block);
        return key;
    }

    @Override
    public boolean put(byte[] multihash, byte[] block) {
        if (!BlockHash.of(multihash).fits(block)) {
            throw new IllegalArgumentException("A block of %,d bytes does not have the multihash %s; it is not kept"
                    .formatted(block.length, Key.hex(multihash)));
        }
        return writer.add(multihash.clone(), block);
    }

    @Override
    public boolean putHashed(byte[] multihash, byte[] block) {
        var _ = BlockHash.of(multihash);
        return writer.add(multihash.clone(), block);
    }

    @Override
    public boolean has(byte[] multihash) {
        return state.find(multihash) != null;
    }

    @Override
    public Optional<Integer> size(byte[] multihash) {
        return Optional.ofNullable(state.find(multihash)).map(Location::length);
    }

    @Override
    public Optional<byte[]> get(byte[] multihash) {
        return reader.read(multihash, false);
    }

    @Override
    public int remove(Collection<byte[]> multihashes) {
        Set<Key> keys = new LinkedHashSet<>();
        multihashes.forEach(multihash -> keys.add(new Key(multihash.clone())));
        state.sync();
        Removal removal = state.change("To remove blocks", () -> {
            for (Key key : keys) {
                if (state.files.index.pinned(key.bytes())) {
                    throw new IllegalStateException(
                            "Block %s is pinned; no block was removed. Unpin it first.".formatted(key));
                }
            }
            List<BlockJournal.Removed> entries = new ArrayList<>();
            for (Key key : keys) {
                Location at = state.files.index.find(key.bytes());
                if (at != null) {
                    BlockSegment segment = state.files.segments.get(at.segment());
                    if (segment.synced() < at.offset() + BlockFrame.extent(key.bytes().length, at.length())) {
                        segment.sync();
                    }
                    entries.add(new BlockJournal.Removed(segment.salt(), at.offset(), key.bytes()));
                } else if (state.files.index.quarantined(key.bytes())) {
                    state.files.index.release(key.bytes());
                }
            }
            entries.forEach(entry -> state.files.forget(entry.key()));
            state.checkpointIfMany();
            return new Removal(state.files, entries);
        });
        note(removal);
        BlockFiles now = state.files();
        long garbage = now.garbage();
        if (garbage > state.segmentBytes() && garbage > now.bytes() / GARBAGE) {
            compact();
        }
        return removal.entries().size();
    }

    /// What was removed, until the journal of these files has it.
    private record Removal(BlockFiles from, List<BlockJournal.Removed> entries) {}

    /// While others add blocks. An entry names a place, so it does no harm to a block that was put again meanwhile.
    private void note(Removal removal) {
        try {
            removal.from().journal.append(removal.entries());
        } catch (StorageException e) {
            // Only what is on the disk counts: the blocks may be back.
            state.broken = String.valueOf(e.getMessage());
            throw e;
        }
    }

    @Override
    public void forEach(Predicate<byte[]> visitor) {
        state.files().index.forEachBlock(visitor);
    }

    @Override
    public void pin(byte[] multihash) {
        BlockHash.of(multihash);
        byte[] key = multihash.clone();
        state.sync();
        state.change("To pin a block", () -> {
            if (!state.files.index.pinned(key)) {
                state.files.journal.append(List.of(new BlockJournal.Pinned(key)));
                state.files.index.pin(key);
                state.checkpointIfMany();
            }
            return true;
        });
    }

    @Override
    public boolean unpin(byte[] multihash) {
        byte[] key = multihash.clone();
        return state.change("To unpin a block", () -> {
            if (!state.files.index.pinned(key)) {
                return false;
            }
            state.files.journal.append(List.of(new BlockJournal.Unpinned(key)));
            state.files.index.unpin(key);
            state.checkpointIfMany();
            return true;
        });
    }

    @Override
    public boolean pinned(byte[] multihash) {
        return state.files().index.pinned(multihash);
    }

    @Override
    public void forEachPin(Predicate<byte[]> visitor) {
        state.files().index.forEachPin(visitor);
    }

    @Override
    public void note(List<Note> notes) {
        var entry = new BlockJournal.Noted(List.copyOf(notes));
        if (entry.bytes().length > Log.MAX_APPEND) {
            throw new IllegalArgumentException(
                    "%,d notes are more than %,d bytes together. Write them in several steps."
                            .formatted(notes.size(), Log.MAX_APPEND));
        }
        state.sync();
        state.change("To note", () -> {
            state.files.journal.append(List.of(entry));
            state.files.index.note(entry.notes());
            state.checkpointIfMany();
            return true;
        });
    }

    @Override
    public Optional<byte[]> note(byte[] key) {
        return Optional.ofNullable(state.files().index.note(key));
    }

    @Override
    public void forEachNote(byte[] prefix, Predicate<Note> visitor) {
        state.files().index.forEachNote(prefix, visitor);
    }

    @Override
    public List<byte[]> quarantined() {
        if (state.files().index.quarantineCount() == 0) {
            return List.of();
        }
        return state.files().index.quarantined();
    }

    @Override
    public List<String> problems() {
        return List.copyOf(state.files().problems);
    }

    @Override
    public long count() {
        return state.files().index.count();
    }

    @Override
    public long bytes() {
        return state.files().bytes();
    }

    /// With the journal.
    public long bytesOnDisk() {
        return state.files().bytes() + state.files().journal.bytes();
    }

    @Override
    public long quota() {
        return state.quota;
    }

    public void quota(long bytes) {
        state.quota = bytes;
    }

    @Override
    public void sync() {
        state.sync();
    }

    @Override
    public Scrub scrub(Predicate<Scrub> goOn) {
        return reader.scrub(goOn);
    }

    @Override
    public long compact() {
        return compactor.compact();
    }

    /// Copies the files as a power cut would leave them now, without the index, which can be rebuilt from them.
    public void copyTo(FileTaker taker) throws IOException {
        compactor.copyTo(taker);
    }

    /// Syncs all blocks. A failure is logged, and detected again when the store is opened.
    @Override
    public void close() {
        compactor.closeStore();
    }
}
