package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.bitswap.Arrival;
import network.mycelium.ipfs.core.bitswap.Arrival.Verdict;
import network.mycelium.ipfs.core.bitswap.Message;
import network.mycelium.ipfs.core.bitswap.Payload;
import network.mycelium.ipfs.core.bitswap.Presence;
import network.mycelium.ipfs.core.bitswap.Want;
import network.mycelium.ipfs.core.bitswap.WantManager;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.deadline.ProgressDeadline;

/// Fetches blocks from peers, as the [WantManager] decides. Each block is stored before a waiting caller receives it.
/// Thread-safe.
final class Downloads implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Downloads.class.getName());

    /// Bytes that renew the timeout of a block. Fewer do not, or a peer could hold it with a byte now and then.
    private static final int PROGRESS = 8 << 10;

    /// A block that somebody waits for, or that is being stored.
    private static final class Coming {
        private final CompletableFuture<byte[]> data = new CompletableFuture<>();
        /// What has come meanwhile from the peers that were asked for it.
        private final AtomicLong bytes = new AtomicLong();

        private int users;
        private boolean here;
    }

    private final BlockStore store;
    private final PeerLedgers partners;
    private final PeerSenders peerSenders;
    private final Finder finder;
    private final Runnable wake;

    // These are guarded by this.
    private final WantManager<Session> manager = new WantManager<>();
    private final Map<Multihash, Coming> coming = new HashMap<>();
    private final Set<PeerId> told = new HashSet<>();
    private boolean closed;

    /// @param wake called when [#tick()] is needed again
    Downloads(Host host, ContentRouting routing, BlockStore store, PeerLedgers partners, Runnable wake) {
        this.store = store;
        this.partners = partners;
        this.peerSenders = new PeerSenders(host);
        this.finder = new Finder(host, routing, this::connected);
        this.wake = wake;
    }

    /// Waits for a block that is not here, and for longer while a peer that was asked for it keeps sending.
    Block get(Session session, Cid cid, Duration patience) throws IOException {
        Multihash hash = cid.hash();
        Coming block;
        synchronized (this) {
            if (closed) {
                throw new IOException("%s cannot be fetched: the exchange has stopped".formatted(cid));
            }
            block = coming.computeIfAbsent(hash, any -> new Coming());
            block.users++;
            if (!block.here) {
                manager.want(session, cid, System.nanoTime());
            }
        }
        wake.run();
        tellPeers();
        try {
            // It may have come after the caller looked, and before this was noted.
            if (!block.data.isDone() && store.has(cid)) {
                store.get(cid).ifPresent(found -> block.data.complete(found.data()));
            }
            var deadline = ProgressDeadline.watching(patience, () -> block.bytes.get() / PROGRESS);
            return new Block(cid, deadline.get(block.data));
        } catch (TimeoutException e) {
            throw new IOException(
                    "%s did not arrive within %s s: %s".formatted(cid, patience.toSeconds(), story(hash)), e);
        } catch (ExecutionException e) {
            throw new IOException(
                    "%s cannot be fetched: %s".formatted(cid, e.getCause().getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + cid + " is fetched");
        } finally {
            release(hash, block);
        }
    }

    private synchronized String story(Multihash hash) {
        return manager.story(hash) + finder.story(hash);
    }

    private void release(Multihash hash, Coming block) {
        synchronized (this) {
            if (--block.users > 0) {
                return;
            }
            coming.remove(hash, block);
            if (!block.here) {
                manager.forget(hash);
            }
        }
        tellPeers();
    }

    void prefer(Session session, Set<PeerId> peers) {
        synchronized (this) {
            manager.prefer(session, peers);
        }
        peers.forEach(finder::dial);
    }

    void expect(Session session, List<Cid> next) {
        synchronized (this) {
            manager.expect(session, next, System.nanoTime());
        }
        wake.run();
        tellPeers();
    }

    /// A session read a block from the store.
    void taken(Session session, Cid cid) {
        synchronized (this) {
            manager.taken(session, cid, System.nanoTime());
        }
        tellPeers();
    }

    void closed(Session session) {
        synchronized (this) {
            manager.closed(session);
        }
        tellPeers();
    }

    void received(PeerId peer, List<Presence> presences) {
        if (!presences.isEmpty()) {
            synchronized (this) {
                presences.forEach(presence -> manager.received(peer, presence, System.nanoTime()));
            }
            tellPeers();
        }
    }

    void received(PeerId peer, Payload payload) {
        Block block = payload.block();
        Multihash hash = block.cid().hash();
        int size = block.data().length;
        Arrival<Session> arrival;
        Coming waiting;
        synchronized (this) {
            arrival = manager.received(peer, hash, size, System.nanoTime());
            if (arrival.verdict() != Verdict.WANTED) {
                waiting = null;
            } else {
                waiting = coming.computeIfAbsent(hash, any -> new Coming());
                waiting.users++;
                waiting.here = true;
            }
        }
        // What comes next is asked for before this one is stored.
        tellPeers();
        if (waiting != null) {
            partners.received(peer, size);
            keep(block, arrival.sessions(), waiting);
        } else if (arrival.verdict() == Verdict.FALSE && partners.lied(peer) == 1) {
            LOG.log(Level.WARNING, "{0} sent blocks that match no request", peer);
        }
    }

    private void keep(Block block, List<Session> sessions, Coming waiting) {
        try {
            for (Session session : sessions) {
                session.keep(block);
            }
            waiting.data.complete(block.data());
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "A block cannot be stored", e);
            waiting.data.completeExceptionally(e);
        } finally {
            release(block.cid().hash(), waiting);
        }
    }

    /// A block came by another way.
    void arrived(Block block) {
        synchronized (this) {
            Coming waiting = coming.get(block.cid().hash());
            if (waiting != null) {
                waiting.data.complete(block.data());
            }
        }
    }

    void connected(PeerId peer) {
        partners.met(peer);
        synchronized (this) {
            manager.connected(peer, System.nanoTime());
        }
        tellPeers();
    }

    void disconnected(PeerId peer) {
        synchronized (this) {
            manager.disconnected(peer, System.nanoTime());
        }
        peerSenders.drop(peer);
        tellPeers();
    }

    synchronized void heard(PeerId peer, int bytes) {
        manager.heard(peer, bytes, System.nanoTime());
        coming.forEach((hash, block) -> block.bytes.addAndGet(manager.isAskedOf(hash, peer) ? bytes : 0));
    }

    synchronized boolean mayGive(PeerId peer) {
        return manager.mayGive(peer, System.nanoTime());
    }

    synchronized boolean isBusy() {
        return manager.isBusy();
    }

    void tick() {
        List<Cid> toFind;
        synchronized (this) {
            manager.tick(System.nanoTime());
            toFind = manager.takeToFind();
        }
        toFind.forEach(finder::find);
        finder.tick();
        tellPeers();
    }

    private void tellPeers() {
        synchronized (this) {
            for (PeerId peer : manager.withNews()) {
                if (!closed && told.add(peer)) {
                    Thread.ofVirtual().name("bitswap wants of " + peer.brief()).start(() -> tell(peer));
                }
            }
        }
    }

    /// Tells a peer what is new until there is nothing; what changes meanwhile goes out together.
    private void tell(PeerId peer) {
        while (true) {
            List<Want> news;
            synchronized (this) {
                news = manager.takeNews(peer);
                if (news.isEmpty()) {
                    told.remove(peer);
                    return;
                }
            }
            try {
                peerSenders.of(peer).write(Message.wants(news), bytes -> {});
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Cannot request blocks from {0}: {1}", peer, e.getMessage());
                synchronized (this) {
                    told.remove(peer);
                }
                disconnected(peer);
                return;
            }
        }
    }

    void closeIdle() {
        peerSenders.closeIdle();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            coming.values()
                    .forEach(each -> each.data.completeExceptionally(new IOException("the exchange has stopped")));
        }
        finder.close();
        peerSenders.close();
    }
}
