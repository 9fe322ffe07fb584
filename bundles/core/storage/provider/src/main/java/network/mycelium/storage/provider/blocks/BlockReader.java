package network.mycelium.storage.provider.blocks;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.storage.Blocks.Scrub;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.StorageException;

/// Reads and verifies the blocks of a [BlockStore], and quarantines damaged ones.
final class BlockReader {
    private static final Logger LOG = System.getLogger(BlockReader.class.getName());
    /// How often a block is looked for that moves meanwhile.
    private static final int TRIES = 5;

    private final BlockStoreState state;

    BlockReader(BlockStoreState state) {
        this.state = state;
    }

    Optional<byte[]> read(byte[] key, boolean checkHash) {
        IOException failure = null;
        for (int i = 0; i < TRIES; i++) {
            Location at = state.find(key);
            if (at == null) {
                return Optional.empty();
            }
            BlockSegment segment = state.files().segments.get(at.segment());
            try {
                byte[] block = segment == null ? null : segment.read(key, at);
                if (block != null && (!checkHash || BlockHash.of(key).fits(block))) {
                    return Optional.of(block);
                }
                if (at.equals(state.find(key))
                        && segment == state.files().segments.get(at.segment())) {
                    quarantine(key, at);
                    throw new DamagedException(
                            "Block %s is damaged, at byte %,d of %s in %s. It is in quarantine; put it again from elsewhere, or remove it."
                                    .formatted(
                                            Key.hex(key),
                                            at.offset(),
                                            segment == null ? "a file that is gone" : segment.name(),
                                            state.disk.place()),
                            null);
                }
            } catch (IOException e) {
                // Its segment may have been compacted meanwhile.
                failure = e;
            }
        }
        throw new StorageException(
                "Block %s in %s could not be read: %s".formatted(Key.hex(key), state.disk.place(), failure), failure);
    }

    void quarantine(byte[] key, Location at) {
        state.change("To set a damaged block aside", () -> {
            if (at.equals(state.files.index.find(key))) {
                BlockSegment segment = state.files.segments.get(at.segment());
                if (segment != null) {
                    state.files.journal.append(List.of(new BlockJournal.Quarantined(segment.salt(), at.offset(), key)));
                }
                state.files.forget(key);
                state.files.index.quarantine(key);
                LOG.log(Level.ERROR, "block {0} in {1} is damaged and in quarantine", Key.hex(key), state.disk.place());
            }
            return true;
        });
    }

    Scrub scrub(Predicate<Scrub> goOn) {
        var seen = new Object() {
            Scrub so = new Scrub(0, 0, List.of());
        };
        state.files().index.forEachBlock(key -> {
            if (!goOn.test(seen.so)) {
                return false;
            }
            Scrub before = seen.so;
            try {
                Optional<byte[]> block = read(key, true);
                seen.so = new Scrub(
                        before.blocks() + block.map(b -> 1).orElse(0),
                        before.bytes() + block.map(b -> b.length).orElse(0),
                        before.damaged());
            } catch (DamagedException e) {
                var damaged = new ArrayList<>(before.damaged());
                damaged.add(key);
                seen.so = new Scrub(before.blocks() + 1, before.bytes(), List.copyOf(damaged));
            }
            return true;
        });
        return seen.so;
    }
}
