package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.CardExchange.Kind;
import network.mycelium.mycorrhiza.core.packet.NumberedSigner;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.simulation.Simulation;

/// Members that exchange cards in simulated time. Messages are counted in their encoding, and are not verified.
final class SimulatedMembers {
    private static final long DELAY_MICROS = 2_000;
    private static final long TIMEOUT_MICROS = 4_000_000;
    private static final long SPACING_MILLIS = 100;

    final Simulation simulation;
    BiPredicate<Node, Node> reachable = (_, _) -> true;
    /// The share of pushes that are lost.
    double loss;

    long bytes;
    long requests;

    private final Map<PeerId, Node> nodes = new LinkedHashMap<>();

    SimulatedMembers(long seed) {
        simulation = new Simulation(seed);
    }

    /// A network of the default type whose members started together, after its cards have settled.
    static SimulatedMembers settled(long seed, int size) {
        var network = new SimulatedMembers(seed);
        for (int i = 0; i < size; i++) {
            network.add().start(NodeType.GENESIS_HIVE);
        }
        network.run(120);
        return network;
    }

    /// Adds a member that runs no mesh yet.
    Node add() {
        var node = new Node(nodes.size());
        nodes.put(node.id, node);
        simulation.after(0, this::updateMembership);
        return node;
    }

    Node node(int number) {
        return List.copyOf(nodes.values()).get(number);
    }

    Node node(PeerId id) {
        return nodes.get(id);
    }

    List<Node> running() {
        return nodes.values().stream().filter(node -> node.member != null).toList();
    }

    void run(double seconds) {
        simulation.run(Duration.ofMillis(Math.round(seconds * 1000)));
    }

    long now() {
        return simulation.nowMillis();
    }

    /// Tells each member whom it reaches, as the membership protocol does after a few seconds.
    void updateMembership() {
        running().forEach(node -> node.change(member -> member.alive(node.alive(), now())));
    }

    final class Node implements MeshNetwork {
        final int number;
        final PeerId id;
        final Map<PeerId, Integer> tags = new HashMap<>();
        /// When each card was published.
        final List<Long> published = new ArrayList<>();
        final Map<PeerId, Traffic> traffic = new HashMap<>();
        /// Null while the mesh does not run.
        MeshMember member;

        boolean dead;
        long clockMillis = 1_000_000_000;

        private final Envelopes signer;
        private final Set<PeerId> connected = new HashSet<>();
        private long lastTick = -SPACING_MILLIS;
        private long nextTick = Long.MAX_VALUE;
        private long counted;

        private Node(int number) {
            this.number = number;
            signer = NumberedSigner.of(number);
            id = signer.self();
        }

        Node start(NodeType type) {
            return start(MeshProfile.of(NodeCard.of(id, type)));
        }

        Node start(MeshProfile profile) {
            member = new MeshMember(
                    profile, clockMillis + now(), new CardCodec(signer), this, simulation.random(), now());
            counted = 0;
            nextTick = Long.MAX_VALUE;
            change(one -> one.alive(alive(), now()));
            peers().forEach(peer -> peer.change(one -> one.appeared(id)));
            return this;
        }

        void stop() {
            member.withdraw(now());
            member = null;
        }

        /// Its connections close. The membership does not know yet.
        void kill() {
            member = null;
            dead = true;
            for (Node peer : peers()) {
                peer.connected.remove(id);
                peer.change(one -> one.disconnected(id, now()));
            }
            connected.clear();
            tags.clear();
        }

        void configure(NodeCard card) {
            change(one -> one.configure(one.profile().withCard(card), now()));
        }

        void change(Consumer<MeshMember> action) {
            if (member != null) {
                action.accept(member);
                for (; counted < member.counters().cardsPublished(); counted++) {
                    published.add(now());
                }
                if (member.wantsTick()) {
                    tickAt(Math.max(now(), lastTick + SPACING_MILLIS));
                }
            }
        }

        private void tickAt(long at) {
            if (at < nextTick) {
                nextTick = at;
                simulation.after(1000 * at - simulation.nowMicros(), () -> {
                    if (nextTick == at) {
                        nextTick = Long.MAX_VALUE;
                        lastTick = now();
                        change(one -> tickAt(one.tick(now())));
                    }
                });
            }
        }

        private List<Node> peers() {
            return nodes.values().stream()
                    .filter(peer -> connected.contains(peer.id))
                    .toList();
        }

        private Set<PeerId> alive() {
            return nodes.values().stream()
                    .filter(peer -> !peer.dead && reachable.test(this, peer))
                    .map(peer -> peer.id)
                    .collect(Collectors.toSet());
        }

        @Override
        public void call(PeerId peer, CardExchange request) {
            requests++;
            bytes += CardCodec.encode(request).length;
            Node other = nodes.get(peer);
            simulation.after(DELAY_MICROS, () -> {
                if (!reachable.test(this, other)) {
                    simulation.after(TIMEOUT_MICROS, () -> fail(peer, request.kind(), false));
                } else if (other.member == null) {
                    fail(peer, request.kind(), !other.dead);
                } else {
                    deliver(other, request);
                }
            });
        }

        private void fail(PeerId peer, Kind kind, boolean unsupported) {
            if (kind != Kind.PUSH) {
                change(one -> one.failed(peer, kind, unsupported, now()));
            }
        }

        private void deliver(Node other, CardExchange request) {
            connected.add(other.id);
            other.connected.add(id);
            Duration roundTrip = Duration.ofNanos(2_000 * DELAY_MICROS);
            other.change(responder -> {
                CardExchange response = responder.respond(id, request.withRoundTrip(roundTrip), now());
                bytes += CardCodec.encode(response).length;
                if (request.kind() != Kind.PUSH) {
                    simulation.after(
                            DELAY_MICROS,
                            () -> change(one -> one.answered(other.id, request.kind(), response, roundTrip, now())));
                }
            });
        }

        @Override
        public void push(PeerId peer, List<SignedCard> cards) {
            if (simulation.random().nextDouble() >= loss) {
                call(peer, CardExchange.of(Kind.PUSH, cards));
            }
        }

        @Override
        public void tag(PeerId peer, int weight) {
            tags.compute(peer, (_, _) -> weight == 0 ? null : weight);
        }

        @Override
        public Traffic traffic(PeerId peer) {
            return traffic.getOrDefault(peer, new Traffic(0, 0));
        }

        @Override
        public Reach reach(PeerId peer) {
            if (!connected.contains(peer)) {
                return Reach.NOT_CONNECTED;
            }
            return nodes.get(peer).member == null ? Reach.NO_MESH : Reach.MESH;
        }
    }
}
