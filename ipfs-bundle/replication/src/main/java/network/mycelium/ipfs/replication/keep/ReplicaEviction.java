package network.mycelium.ipfs.replication.keep;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.members.Neighbour;
import network.mycelium.ipfs.replication.placement.Placement.Holding;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.talk.Gossip;
import network.mycelium.ipfs.replication.talk.SharedList;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// Lets replicas go that are not needed here, but only where enough others prove that they have theirs and keep them.
/// So neither a steward that lies nor two that decide at once can remove the last ones.
///
/// A node first notes that a replica is leaving, and asks then; while it is noted the node proves nothing to others.
/// Of several that leave at once, the last to note it finds only those who stay. So at least as many stay as the
/// class asks for, whatever the order, and no clock is needed.
public final class ReplicaEviction implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ReplicaEviction.class.getName());
    private static final int MAX_WAITING = 4096;

    private final LocalReplicas local;
    private final ReplicaStore keeper;
    private final SharedList list;
    private final ClusterView surroundings;
    private final Gossip gossip;
    private final Runnable changed;
    private final SecureRandom random = new SecureRandom();
    private final Set<Cid> leaving = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Cid> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Thread worker = Thread.ofVirtual().name("replicas that go").unstarted(this::run);

    /// @param changed called when a replica has gone
    public ReplicaEviction(
            LocalReplicas local,
            ReplicaStore keeper,
            SharedList list,
            ClusterView surroundings,
            Gossip gossip,
            Runnable changed) {
        this.local = local;
        this.keeper = keeper;
        this.list = list;
        this.surroundings = surroundings;
        this.gossip = gossip;
        this.changed = changed;
    }

    public void start() {
        worker.start();
    }

    /// Looks whether a replica can go, soon. If too many wait it is forgotten, and asked for again.
    public void consider(Cid root) {
        if (!waiting.contains(root) && !waiting.offer(root)) {
            LOG.log(Level.DEBUG, "Eviction of {0} is postponed: {1} other evictions are pending", root, MAX_WAITING);
        }
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                Cid root = waiting.poll(1, TimeUnit.DAYS);
                if (root != null) {
                    leave(root);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.log(Level.ERROR, "Evicting a replica failed", e);
            }
        }
    }

    private void leave(Cid cid) {
        if (local.holding(cid).filter(held -> held == Holding.HELD).isEmpty()) {
            return;
        }
        leaving.add(cid);
        try {
            Root root = list.ask(pages -> pages.root(cid));
            if (staying(root) >= surroundings.rule(cid).others(list.self(), root.storage())) {
                keeper.drop(cid);
                changed.run();
            }
        } finally {
            leaving.remove(cid);
        }
    }

    private int staying(Root root) {
        Map<PeerId, Neighbour> living = surroundings.living();
        PlacementRule rule = surroundings.rule(root.cid());
        int proofs = 0;
        for (PeerId peer : root.held().keySet()) {
            Neighbour other = living.get(peer);
            if (other != null
                    && !gossip.isSelf(peer)
                    && rule.suits(peer, other.trust(), root.storage())
                    && proofs < root.storage().replicas()) {
                proofs += proves(peer, root.cid()) ? 1 : 0;
            }
        }
        return proofs;
    }

    private boolean proves(PeerId peer, Cid root) {
        Optional<Block> block = local.any(root);
        if (block.isEmpty()) {
            return false;
        }
        byte[] nonce = new byte[Request.NONCE];
        random.nextBytes(nonce);
        try {
            byte[] proof = gossip.ask(
                            peer, new Request.Challenge(root, block.get().cid(), nonce))
                    .proof();
            return Arrays.equals(proof, proof(nonce, block.get().data()));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} did not prove that it stores {1}: {2}", peer, root, e.getMessage());
            return false;
        }
    }

    private static byte[] proof(byte[] nonce, byte[] data) {
        byte[] both = Arrays.copyOf(nonce, nonce.length + data.length);
        System.arraycopy(data, 0, both, nonce.length, data.length);
        return Multihash.digest(Multicodec.SHA2_256, both).digest();
    }

    /// Proves that this node has a replica and keeps it.
    ///
    /// @return empty if not
    public byte[] answer(Request.Challenge challenge) {
        // In this order: it may leave and be gone between the two.
        if (leaving.contains(challenge.root())
                || local.holding(challenge.root()).isEmpty()) {
            return new byte[0];
        }
        return local.block(challenge.block())
                .map(block -> proof(challenge.nonce(), block.data()))
                .orElseGet(() -> new byte[0]);
    }

    @Override
    public void close() {
        worker.interrupt();
    }
}
