package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.Hashes;
import network.mycelium.ipfs.exchange.ImportedBlocks.Source;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Reads related blocks from this node or from peers. Fetched blocks are stored, and protected from garbage collection
/// while the session is open. Thread-safe.
public final class Session implements BlockSession {
    /// How long members have to send imported content before its origin is asked; longer once one has.
    private static final Duration HEAD_START = Duration.ofMillis(300);

    private static final Duration KNOWN_PROVIDER = Duration.ofSeconds(5);

    private final BlockStore store;
    private final Downloads downloads;
    private final Duration patience;
    private final Hold hold;
    private final AtomicReference<Consumer<Cid>> reads;
    private final BooleanSupplier mayFetch;
    private final ImportedBlocks imports;
    private final OriginReader origins;
    private volatile Duration headStart = HEAD_START;
    private volatile boolean expecting;

    /// @param downloads null if no peers are asked
    /// @param reads told of the first block that is asked for
    /// @param mayFetch whether other nodes give blocks to this one
    Session(
            BlockStore store,
            Downloads downloads,
            ImportedBlocks imports,
            Duration patience,
            Consumer<Cid> reads,
            BooleanSupplier mayFetch) {
        this.mayFetch = mayFetch;
        this.reads = new AtomicReference<>(reads);
        this.store = store;
        this.downloads = downloads;
        this.patience = patience;
        this.hold = store.hold();
        this.imports = imports;
        this.origins = new OriginReader(imports, store, this::keep, patience);
    }

    /// Names peers that have the blocks. Others are asked only for what these lack, or when these stop sending.
    public void prefer(Set<PeerId> peers) {
        if (downloads != null) {
            downloads.prefer(this, peers);
        }
    }

    /// Waits for a peer that has the block, including one that connects later, until the session's timeout.
    ///
    /// @throws IOException saying who was asked and what they answered
    @Override
    public Block get(Cid cid) throws IOException {
        Block block = read(cid);
        imports.seen(block);
        return block;
    }

    private Block read(Cid cid) throws IOException {
        if (cid.hash().code() == Multicodec.IDENTITY.code()) {
            return new Block(cid, cid.hash().digest());
        }
        Consumer<Cid> first = reads.getAndSet(null);
        if (first != null) {
            first.accept(cid);
        }
        hold.keep(cid);
        Optional<Block> here = store.get(cid);
        if (here.isPresent()) {
            if (expecting) {
                downloads.taken(this, cid);
            }
            return here.get();
        }
        if (!Hashes.isKnown(cid.hash().code())) {
            throw new IOException("%s cannot be fetched: this node does not support its hash function %#x"
                    .formatted(cid, cid.hash().code()));
        }
        if (patience.isZero()) {
            throw new IOException("%s is not on this node, and the request is offline".formatted(cid));
        }
        if (downloads == null) {
            throw new IOException("%s is not on this node, and the exchange with others is off".formatted(cid));
        }
        if (!mayFetch.getAsBoolean()) {
            throw new IOException(
                    "%s is not on this node, and fetching content requires a valid certificate with standard access"
                            .formatted(cid));
        }
        Optional<Source> source = imports.source(cid);
        return source.isPresent() ? imported(cid, source.get()) : downloads.get(this, cid, patience);
    }

    /// Asks the members until one block does not come from them, and the origin from then on.
    private Block imported(Cid cid, Source source) throws IOException {
        Duration wait = headStart;
        if (!wait.isZero()) {
            try {
                Block block = downloads.get(this, cid, Collections.min(List.of(wait, patience)));
                headStart = KNOWN_PROVIDER;
                return block;
            } catch (IOException e) {
                requireRunning(e);
                headStart = Duration.ZERO;
            }
        }
        try {
            Block block = origins.get(cid, source);
            downloads.taken(this, cid);
            return block;
        } catch (IOException outside) {
            requireRunning(outside);
            headStart = KNOWN_PROVIDER;
            try {
                return downloads.get(this, cid, patience);
            } catch (IOException e) {
                requireRunning(e);
                throw new IOException(
                        "%s; from the exporting network: %s".formatted(e.getMessage(), outside.getMessage()), e);
            }
        }
    }

    private static void requireRunning(IOException failure) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw failure;
        }
    }

    @Override
    public void expect(Collection<Cid> next) {
        if (!patience.isZero() && downloads != null) {
            List<Cid> missing = next.stream()
                    .filter(cid -> cid.hash().code() != Multicodec.IDENTITY.code() && !store.has(cid))
                    .filter(cid -> Hashes.isKnown(cid.hash().code()))
                    .toList();
            Map<Boolean, List<Cid>> isImported = missing.stream()
                    .collect(
                            Collectors.partitioningBy(cid -> imports.source(cid).isPresent()));
            origins.expect(isImported.get(true));
            List<Cid> fromMembers = headStart.isZero() ? isImported.get(false) : missing;
            if (!fromMembers.isEmpty()) {
                expecting = true;
                downloads.expect(this, fromMembers);
            }
        }
    }

    void keep(Block block) throws IOException {
        try {
            hold.put(block);
        } catch (IllegalStateException e) {
            // It was closed meanwhile; others that wanted the block keep it.
            return;
        }
    }

    @Override
    public void close() {
        if (downloads != null) {
            downloads.closed(this);
        }
        origins.close();
        hold.close();
    }
}
