package network.mycelium.ipfs.exchange;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.ipfs.ContentOrigin;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Which blocks are known to lie under the root of a [ContentOrigin]. It learns them from the links of the blocks that
/// are read. Thread-safe.
public final class ImportedBlocks {
    /// As many links as a walk keeps waiting, about 70 bytes each.
    private static final int MAX_UNREAD = 200_000;

    private static final int MAX_READ = 10_000;

    record Source(ContentOrigin origin, Cid root) {}

    private final List<ContentOrigin> origins = new CopyOnWriteArrayList<>();

    // Separate, so that a long walk does not evict the links that it has yet to follow. Guarded by this.
    private final SequencedMap<Long, Source> unread = new LinkedHashMap<>();
    private final SequencedMap<Long, Source> read = new LinkedHashMap<>();

    public void add(ContentOrigin origin) {
        origins.add(origin);
    }

    public synchronized void remove(ContentOrigin origin) {
        origins.remove(origin);
        unread.values().removeIf(source -> source.origin() == origin);
        read.values().removeIf(source -> source.origin() == origin);
    }

    private static Long key(Cid cid) {
        return ByteBuffer.wrap(Arrays.copyOf(cid.hash().digest(), Long.BYTES)).getLong();
    }

    Optional<Source> source(Cid cid) {
        if (origins.isEmpty()) {
            return Optional.empty();
        }
        for (ContentOrigin origin : origins) {
            if (origin.offers(cid)) {
                return Optional.of(new Source(origin, cid));
            }
        }
        return linked(key(cid)).filter(source -> source.origin().offers(source.root()));
    }

    private synchronized Optional<Source> linked(Long key) {
        return Optional.ofNullable(unread.getOrDefault(key, read.get(key)));
    }

    /// Reports a block that was read, from whichever source.
    public void seen(Block block) {
        source(block.cid()).ifPresent(source -> remember(block.cid(), links(block), source));
    }

    private static List<Cid> links(Block block) {
        try {
            return block.cid().codec() == Multicodec.RAW.code() ? List.of() : Links.of(block);
        } catch (IllegalArgumentException e) {
            // The caller reports this when it follows the links.
            System.getLogger(ImportedBlocks.class.getName()).log(Level.DEBUG, "{0} is malformed", block.cid());
            return List.of();
        }
    }

    private synchronized void remember(Cid parent, List<Cid> links, Source source) {
        if (origins.contains(source.origin())) {
            unread.remove(key(parent));
            put(read, MAX_READ, parent, source);
            links.forEach(link -> put(unread, MAX_UNREAD, link, source));
        }
    }

    private static void put(SequencedMap<Long, Source> map, int limit, Cid cid, Source source) {
        map.putLast(key(cid), source);
        if (map.size() > limit) {
            map.pollFirstEntry();
        }
    }
}
