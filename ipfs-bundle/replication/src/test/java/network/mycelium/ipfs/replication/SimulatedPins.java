package network.mycelium.ipfs.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.replication.list.Held;
import network.mycelium.ipfs.replication.list.OwnPages;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.PinLedger;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.list.Roster;
import network.mycelium.ipfs.replication.list.Space;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.Layout;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.placement.Strategy;
import network.mycelium.ipfs.replication.placement.Threat;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.ipfs.replication.wire.PageCodec;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.records.SignedRecords.Verdict;

/// A network of the real cores of replication: pages, their codec, the ledger, stewards and placement. The block
/// stores are sets, a tick is one step, and each node syncs with one random peer in it. Node 0 is the operator.
final class SimulatedPins implements Roster {
    final List<Node> nodes = new ArrayList<>();
    final Set<PeerId> revoked = new HashSet<>();
    final Set<PeerId> expired = new HashSet<>();
    private final Map<PeerId, PeerId> successors = new HashMap<>();
    private final Random random;

    SimulatedPins(long seed, int size) {
        random = new Random(seed);
        for (int i = 0; i < size; i++) {
            join();
        }
    }

    static Cid root(String value) {
        return Block.of(Multicodec.RAW, value.getBytes(UTF_8)).cid();
    }

    Node join() {
        var node = new Node();
        nodes.add(node);
        return node;
    }

    private PeerId key() {
        byte[] key = new byte[36];
        random.nextBytes(key);
        return PeerId.ofPublicKey(key);
    }

    final class Node {
        PeerId id = key();
        boolean up = true;
        /// Nodes reach each other on the same side of a partition.
        int side;

        /// On the disk: the users' pins, the replicas with the member they were fetched for, and the pages.
        final Set<Cid> pinned = new HashSet<>();
        final Map<Cid, PeerId> replicas = new LinkedHashMap<>();
        private final Map<PeerId, Map<Integer, byte[]>> log = new LinkedHashMap<>();

        Pages pages;
        OwnPages own;
        PinLedger ledger;

        /// How much its content is read, which its pages tell.
        int demand;

        private boolean synced;
        private ReplicationController controller;
        private final Map<Cid, Integer> unpinnedTicks = new HashMap<>();

        Node() {
            restart();
        }

        void restart() {
            up = true;
            pages = new Pages();
            own = new OwnPages();
            ledger = new PinLedger(id, pages, own, SimulatedPins.this);
            controller = new ReplicationController(id, Strategy.PERIODIC, Layout.EVEN, root -> PlacementRule.NONE);
            unpinnedTicks.clear();
            synced = false;
            log.forEach((owner, all) -> List.copyOf(all.values()).forEach(page -> take(owner, page)));
            ledger.refresh();
        }

        /// A node with this key and a copy of this disk. It is not in [#nodes] yet.
        Node copy() {
            var copy = new Node();
            copy.id = id;
            copy.pinned.addAll(pinned);
            copy.replicas.putAll(replicas);
            log.forEach((owner, all) -> copy.log.put(owner, new HashMap<>(all)));
            copy.restart();
            return copy;
        }

        void wipe() {
            pinned.clear();
            replicas.clear();
            log.clear();
        }

        void rotateKey() {
            PeerId next = key();
            successors.put(id, next);
            id = next;
            restart();
        }

        void pin(Cid root) {
            replicas.remove(root);
            pinned.add(root);
            own.pin(root, StorageClass.STANDARD, 1);
            publish();
        }

        void unpin(Cid root) {
            pinned.remove(root);
            ledger.unpinOwn(root);
            publish();
        }

        boolean stores(Cid root) {
            return pinned.contains(root) || replicas.containsKey(root);
        }

        List<Node> reachable() {
            return nodes.stream()
                    .filter(other -> other.up && other.side == side && !hasDeparted(other.id))
                    .filter(other -> other.equals(this) || !other.id.equals(id))
                    .toList();
        }

        Optional<PinStatus> status(Cid cid) {
            return Optional.of(pages.root(cid))
                    .filter(root -> !root.wanted().isEmpty())
                    .map(root -> PinStatus.of(root, candidates(), PlacementRule.NONE, peer -> !hasDeparted(peer)));
        }

        private List<Candidate> candidates() {
            return reachable().stream()
                    .map(node -> node.id)
                    .distinct()
                    .map(peer -> new Candidate(peer, 1, 1 << 20, 0, 0, "", id, 0))
                    .toList();
        }

        private void take(PeerId owner, byte[] bytes) {
            Page page = PageCodec.decode(bytes);
            if (pages.take(owner, page, bytes, bytes, Long.MAX_VALUE) == Verdict.NEW) {
                log.computeIfAbsent(owner, any -> new HashMap<>()).put(page.number(), bytes);
                if (owner.equals(id)) {
                    own.recover(page);
                }
            }
        }

        void publish() {
            own.space(Space.of(1 << 20, 0, 0));
            pinned.forEach(root -> own.hold(root, new Held(demand, true)));
            replicas.keySet().forEach(root -> own.hold(root, new Held(0, false)));
            pages.roots().stream().map(Root::cid).filter(root -> !stores(root)).forEach(own::drop);
            own.changed(synced || !ledger.hasOthers()).forEach(page -> take(id, PageCodec.encode(page)));
            ledger.refresh();
        }

        private void tick() {
            List<Node> peers = reachable();
            Node peer = peers.get(random.nextInt(peers.size()));
            for (PeerId owner : List.copyOf(peer.log.keySet())) {
                if (!hasDeparted(owner)) {
                    peer.pages
                            .newer(Map.of(owner, pages.versions(owner)), Integer.MAX_VALUE)
                            .forEach(page -> take(owner, page));
                }
            }
            synced |= !peer.equals(this);
            ledger.refresh();
            for (Cid root : List.copyOf(replicas.keySet())) {
                if (!ledger.isUnpinned(root, replicas.get(root))) {
                    unpinnedTicks.remove(root);
                } else if (unpinnedTicks.merge(root, 1, Integer::sum) >= 2) {
                    replicas.remove(root);
                }
            }
            pinned.stream().filter(root -> !own.hasPin(root)).forEach(root -> own.pin(root, StorageClass.STANDARD, 1));
            ledger.settle(this::stores);
            publish();
            ledger.forgetDeparted(this::stores);
            log.keySet().retainAll(pages.sums().keySet());
            controller.tick();
            Map<PeerId, List<Cid>> asked =
                    controller.plan(pages.roots(), candidates(), Threat.NONE).keep();
            for (Node other : peers) {
                asked.getOrDefault(other.id, List.of())
                        .forEach(root -> controller.answered(other.id, root, other.fetch(root)));
            }
        }

        private Outcome fetch(Cid root) {
            Optional<PeerId> owner = pages.root(root).wanted().keySet().stream().min(PeerId::compareTo);
            if (!stores(root) && owner.isPresent() && reachable().stream().anyMatch(node -> node.stores(root))) {
                replicas.put(root, owner.get());
                publish();
            }
            return stores(root) ? Outcome.DONE : Outcome.UNKNOWN;
        }
    }

    void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            nodes.stream().filter(node -> node.up && !hasDeparted(node.id)).forEach(Node::tick);
        }
    }

    /// Long enough for every page to reach every node, and for what follows from that.
    void settle() {
        run(60);
    }

    Node operator() {
        return nodes.getFirst();
    }

    /// The members that are up and store a root.
    long holders(Cid root) {
        return nodes.stream()
                .filter(node -> node.up && !hasDeparted(node.id) && node.stores(root))
                .count();
    }

    @Override
    public boolean hasDeparted(PeerId key) {
        return isRevoked(key) || expired.contains(key) || successors.containsKey(key);
    }

    @Override
    public boolean isRevoked(PeerId key) {
        return revoked.contains(currentKey(key));
    }

    @Override
    public boolean isOperator(PeerId key) {
        return !nodes.isEmpty() && key.equals(operator().id);
    }

    @Override
    public PeerId currentKey(PeerId key) {
        return successors.containsKey(key) ? currentKey(successors.get(key)) : key;
    }
}
