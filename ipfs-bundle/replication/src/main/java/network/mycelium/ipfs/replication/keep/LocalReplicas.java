package network.mycelium.ipfs.replication.keep;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.ipfs.replication.placement.Placement.Holding;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// Replicas as pins of this node. Their names say for whom they are kept, so a user's own pins are told from them. Safe
/// from any thread; calls wait for the disk and the network.
public final class LocalReplicas {
    /// Before the peer id of who wants it.
    private static final String FOR = "replica for ";

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /// Deeper than any file's tree.
    private static final int MAX_DEPTH = 64;
    /// Blocks that are looked at to weigh what has no sizes in it.
    private static final int MAX_WEIGHED = 1_000_000;

    private final BlockStore store;
    private final Exchange exchange;

    public LocalReplicas(BlockStore store, Exchange exchange) {
        this.store = store;
        this.exchange = exchange;
    }

    /// Whether this node keeps a root with all below it, and for whom.
    Optional<Holding> holding(Cid root) {
        return store.pins()
                .of(root)
                .filter(Pin::recursive)
                .map(pin -> owner(pin).isPresent() ? Holding.HELD : Holding.PINNED);
    }

    /// Whether a pin is a replica for another member, which replication may remove.
    public static boolean isReplica(Pin pin) {
        return owner(pin).isPresent();
    }

    /// The member for whom a pin is a replica; empty for other pins.
    public static Optional<PeerId> owner(Pin pin) {
        if (!pin.name().startsWith(FOR)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PeerId.parse(pin.name().substring(FOR.length())));
        } catch (IllegalArgumentException e) {
            // A user's own words.
            return Optional.empty();
        }
    }

    /// Shows all replicas with who wanted them.
    void forEach(BiConsumer<Cid, PeerId> visitor) {
        store.pins().forEach(pin -> {
            owner(pin).ifPresent(owner -> visitor.accept(pin.root(), owner));
            return true;
        });
    }

    /// Shows what users of this node pinned with all below it, until told to stop.
    void forEachPinned(Predicate<Cid> visitor) {
        store.pins().forEach(pin -> !pin.recursive() || owner(pin).isPresent() || visitor.test(pin.root()));
    }

    /// Fetches what is missing, and keeps all.
    ///
    /// @param most bytes that may come; who wants it said so
    /// @param from the holders to ask first
    void fetch(Cid root, PeerId owner, long most, Set<PeerId> from) throws IOException {
        try (Session session = exchange.open(PATIENCE)) {
            session.prefer(from);
            store.pins().add(root, FOR + owner, true, new Bounded(session, root, most));
        }
    }

    /// @param left bytes that may still come
    private record Bounded(BlockSource source, Cid root, long most, AtomicLong left) implements BlockSource {
        Bounded(BlockSource source, Cid root, long most) {
            this(source, root, most, new AtomicLong(most));
        }

        @Override
        public Block get(Cid cid) throws IOException {
            Block block = source.get(cid);
            if (left.addAndGet(-block.data().length) < 0) {
                throw new IOException("%s is larger than the %,d bytes that its owner declared, so it is not stored"
                        .formatted(root, most));
            }
            return block;
        }

        @Override
        public void expect(Collection<Cid> next) {
            source.expect(next);
        }
    }

    /// Lets a replica go; a user's own pin stays.
    ///
    /// @throws network.mycelium.storage.StorageException if the disk fails
    void drop(Cid root) {
        if (holding(root).filter(held -> held == Holding.HELD).isPresent()) {
            store.pins().remove(root);
        }
    }

    /// A random block of a root.
    ///
    /// @return empty if something on the way to it is missing here
    Optional<Block> any(Cid root) {
        Optional<Block> block = store.get(root);
        for (int depth = 0; depth < MAX_DEPTH && block.isPresent(); depth++) {
            List<Cid> below = Links.areKnown(block.get().cid()) ? Links.of(block.get()) : List.of();
            if (below.isEmpty()) {
                break;
            }
            block = store.get(below.get(ThreadLocalRandom.current().nextInt(below.size())));
        }
        return block;
    }

    Optional<Block> block(Cid cid) {
        return store.get(cid);
    }

    /// The size of a local root in bytes. Files and directories state their size; other DAGs are traversed.
    ///
    /// @throws IOException if something is missing, or it has more than a million blocks
    public long bytes(Cid root) throws IOException {
        Block block = here(root);
        if (root.codec() == Multicodec.DAG_PB.code()) {
            List<DagPb.Link> links = DagPb.decode(block.data()).links();
            if (links.stream().allMatch(link -> link.size().isPresent())) {
                return block.data().length
                        + links.stream()
                                .mapToLong(link -> link.size().getAsLong())
                                .sum();
            }
        }
        long bytes = 0;
        Set<Multihash> seen = new HashSet<>();
        Deque<Cid> left = new ArrayDeque<>(List.of(root));
        while (!left.isEmpty()) {
            Cid next = left.pop();
            if (seen.add(next.hash())) {
                Block one = here(next);
                bytes += one.data().length;
                Links.requireKnown(next);
                left.addAll(Links.of(one));
            }
            if (seen.size() > MAX_WEIGHED) {
                throw new IOException(
                        "%s has more than %,d blocks: pin its parts separately".formatted(root, MAX_WEIGHED));
            }
        }
        return bytes;
    }

    private Block here(Cid cid) throws IOException {
        return store.get(cid).orElseThrow(() -> new IOException(cid + " is not on this node"));
    }
}
