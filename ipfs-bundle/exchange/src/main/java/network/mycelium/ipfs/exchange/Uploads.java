package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.bitswap.DecisionEngine;
import network.mycelium.ipfs.core.bitswap.DecisionEngine.Answer;
import network.mycelium.ipfs.core.bitswap.Message;
import network.mycelium.ipfs.core.bitswap.Payload;
import network.mycelium.ipfs.core.bitswap.Presence;
import network.mycelium.ipfs.core.bitswap.Want;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Gives peers what they want, as the [DecisionEngine] decides. Blocks are read when they are sent. Safe from any
/// thread.
final class Uploads implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Uploads.class.getName());
    private static final long REST = TimeUnit.SECONDS.toNanos(10);

    private final BlockStore store;
    private final UploadPolicy policy;
    private final PeerLedgers partners;
    private final PeerSenders peerSenders;
    private final Consumer<Cid> reads;
    private final Predicate<PeerId> readers;
    private final Function<PeerId, Predicate<Cid>> views;
    private final Runnable wake;
    private final BufferBudget room;
    /// Guarded by this.
    private final DecisionEngine engine = new DecisionEngine();

    private boolean closed;

    /// @param reads told of each block that a peer gets
    /// @param readers the peers that may get blocks
    /// @param views the blocks that a reader may get
    /// @param wake called when [#tick()] is needed again
    Uploads(
            Host host,
            BlockStore store,
            UploadPolicy policy,
            PeerLedgers partners,
            Consumer<Cid> reads,
            Predicate<PeerId> readers,
            Function<PeerId, Predicate<Cid>> views,
            Runnable wake) {
        this.views = views;
        this.readers = readers;
        this.store = store;
        this.policy = policy;
        this.room = new BufferBudget(policy.buffer(), 4 << 20);
        this.partners = partners;
        this.peerSenders = new PeerSenders(host);
        this.reads = reads;
        this.wake = wake;
    }

    void received(PeerId peer, List<Want> wants, boolean full) {
        if (wants.isEmpty() && !full || !readers.test(peer)) {
            return;
        }
        partners.met(peer);
        List<Cid> unknown;
        synchronized (this) {
            unknown = engine.received(peer, wants, full);
        }
        Predicate<Cid> visible = visibleTo(peer);
        // The disk is asked outside the lock; what comes meanwhile the engine is told by arrived().
        List<OptionalInt> sizes = unknown.stream()
                .map(cid -> visible.test(cid) ? store.size(cid) : OptionalInt.empty())
                .toList();
        synchronized (this) {
            for (int i = 0; i < sizes.size(); i++) {
                Cid cid = unknown.get(i);
                if (sizes.get(i).isPresent()) {
                    engine.found(peer, cid, sizes.get(i).getAsInt());
                } else {
                    engine.missing(peer, cid);
                }
            }
        }
        serve();
    }

    private Predicate<Cid> visibleTo(PeerId peer) {
        return views.apply(peer).and(block -> policy.allows(peer, block));
    }

    void arrived(Block block) {
        if (!policy.announcesArrivals()) {
            return;
        }
        boolean awaited;
        synchronized (this) {
            awaited = engine.arrived(block.cid().hash(), block.data().length);
        }
        if (awaited) {
            serve();
        }
    }

    private void serve() {
        boolean full;
        synchronized (this) {
            while (!closed && !room.isFull()) {
                Optional<Answer> next = engine.next(System.nanoTime());
                if (next.isEmpty()) {
                    return;
                }
                Answer answer = next.get();
                PeerSender peerSender = peerSenders.of(answer.peer());
                BufferBudget.Reservation place = room.take(answer.peer(), answer.bytes(), peerSender::drop);
                Thread.ofVirtual()
                        .name("bitswap to " + answer.peer().brief())
                        .start(() -> send(answer, peerSender, place));
            }
            full = !closed;
        }
        if (full) {
            wake.run();
        }
    }

    private void send(Answer answer, PeerSender peerSender, BufferBudget.Reservation place) {
        PeerId peer = answer.peer();
        try (place) {
            // A want can outlast the access of its peer.
            if (!readers.test(peer)) {
                throw new IOException("it may not read content any more");
            }
            Predicate<Cid> visible = visibleTo(peer);
            List<Payload> blocks = new ArrayList<>();
            List<Presence> presences = new ArrayList<>();
            for (Presence presence : answer.presences()) {
                presences.add(new Presence(presence.cid(), presence.here() && visible.test(presence.cid())));
            }
            for (Want want : answer.blocks()) {
                store.get(want.cid())
                        .filter(_ -> visible.test(want.cid()))
                        .ifPresentOrElse(
                                block -> blocks.add(Payload.of(block)),
                                () -> presences.add(new Presence(want.cid(), false)));
            }
            peerSender.write(new Message(List.of(), false, blocks, presences, answer.pending()), bytes -> {
                place.moved(bytes);
                policy.throttle(bytes);
            });
            answer.blocks().forEach(want -> reads.accept(want.cid()));
            partners.sent(
                    peer,
                    blocks.stream().mapToLong(block -> block.data().length).sum());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} did not accept the blocks that it requested: {1}", peer, e.getMessage());
            disconnected(peer);
        } finally {
            synchronized (this) {
                engine.sent(answer);
            }
            serve();
        }
    }

    /// Peers that are too slow give way to others.
    void tick() {
        if (room.isFull()) {
            room.evict().ifPresent(peer -> {
                LOG.log(
                        Level.INFO,
                        "{0} reads blocks too slowly while other peers wait; its requests are dropped",
                        peer);
                synchronized (this) {
                    engine.gone(peer);
                    engine.rest(peer, System.nanoTime() + REST);
                }
            });
        }
        synchronized (this) {
            engine.tick(System.nanoTime());
        }
        serve();
    }

    boolean isBusy() {
        return room.isFull();
    }

    void disconnected(PeerId peer) {
        synchronized (this) {
            engine.gone(peer);
        }
        peerSenders.drop(peer);
    }

    synchronized List<Cid> wants(PeerId peer) {
        return engine.wants(peer);
    }

    void closeIdle() {
        peerSenders.closeIdle();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        peerSenders.close();
    }
}
