package network.mycelium.identity.core.swim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Simulation;

/// Many nodes with the node's own [Swim] over simulated links, which are kept as a node keeps its connections.
final class SwimNetwork {
    /// Of each message on the socket: its length, yamux, Noise.
    static final int AROUND = 1 + 12 + 18;

    private static final int DIAL = 100;
    private static final long DIAL_AGAIN = 2_000_000;

    final Simulation simulation;
    final Links links;
    final List<Node> nodes = new ArrayList<>();
    private final Map<Long, Node> byPlace = new HashMap<>();
    /// Called for each change that a node sees.
    Consumer<Node> changes = node -> {};

    boolean counting;
    long bytes;

    SwimNetwork(Simulation simulation, Links links, int count) {
        this.simulation = simulation;
        this.links = links;
        for (int i = 0; i < count; i++) {
            add();
        }
    }

    Node add() {
        var node = new Node(nodes.size());
        nodes.add(node);
        byPlace.put(node.place, node);
        node.start();
        return node;
    }

    /// All know all, and have the links that they want.
    void introduceAll() {
        List<Alive> words = nodes.stream()
                .map(node -> node.swim.member(node.place).orElseThrow())
                .toList();
        nodes.forEach(node -> node.swim.know(words, simulation.nowMillis()));
        nodes.forEach(node -> node.swim.tick(simulation.nowMillis()));
        for (Node node : nodes) {
            for (long other : node.swim.wanted()) {
                node.link(byPlace.get(other));
            }
        }
    }

    final class Node implements Output, Signatures {
        final int number;
        final long place;
        final Set<Node> linked = new HashSet<>();
        /// Whom this node takes for no members.
        final Set<Long> expelled = new HashSet<>();
        Swim swim;
        boolean running;
        long ticks;

        /// Whether it is of a version that knows no pace.
        boolean earlier;
        /// Whose message it heard last.
        Node sender = this;

        private long run;
        private long pausedUntil;

        /// The deadline for which a tick is scheduled.
        private long timer;

        private Node(int number) {
            this.number = number;
            this.place = RingPosition.mix(number + 1);
        }

        void start() {
            running = true;
            run++;
            swim = new Swim(place, run, new byte[] {1}, Timing.DEFAULT, this, this, simulation.nowMillis());
            long started = run;
            timer = Long.MAX_VALUE;
            swim.align(simulation.random().nextLong(60_000));
            arm();
            keepLinks(started);
        }

        /// Ticks only at the deadline that the core names, as a node does.
        private void arm() {
            long due = swim.due();
            if (due < timer) {
                timer = due;
                long started = run;
                simulation.after(
                        Math.max(0, due * 1000 - simulation.nowMicros()),
                        () -> work(() -> {
                            if (started == run && timer == due) {
                                timer = Long.MAX_VALUE;
                                ticks++;
                                swim.tick(simulation.nowMillis());
                            }
                        }));
            }
        }

        /// Hands an event to the core from outside.
        void apply(ObjLongConsumer<Swim> event) {
            work(() -> event.accept(swim, simulation.nowMillis()));
        }

        private void keepLinks(long started) {
            simulation.after(DIAL_AGAIN, () -> {
                if (running && started == run) {
                    work(this::dialMissing);
                    keepLinks(started);
                }
            });
        }

        private void dialMissing() {
            swim.wanted().stream()
                    .map(byPlace::get)
                    .filter(other -> !linked.contains(other))
                    .forEach(this::dial);
            List<Long> dead = swim.dead();
            if (PartitionProbe.isDue(nodes.size() - dead.size(), dead.size(), simulation.random())) {
                dial(byPlace.get(dead.get(simulation.random().nextInt(dead.size()))));
            }
        }

        /// What happens while a node stands still is done when it goes on.
        private void work(Runnable action) {
            long wait = pausedUntil - simulation.nowMicros();
            if (wait > 0) {
                simulation.after(wait, () -> work(action));
            } else if (running) {
                action.run();
                arm();
            }
        }

        void pause(long millis) {
            pausedUntil = simulation.nowMicros() + millis * 1000;
        }

        void dial(Node other) {
            links.send(number, other.number, DIAL, () -> links.send(other.number, number, DIAL, () -> answered(other)));
        }

        private void answered(Node other) {
            if (running && other.running) {
                link(other);
            } else {
                work(() -> swim.refused(other.place, simulation.nowMillis()));
            }
        }

        private void link(Node other) {
            if (linked.add(other)) {
                other.linked.add(this);
                work(() -> swim.linked(other.place, simulation.nowMillis()));
                other.work(() -> other.swim.linked(place, simulation.nowMillis()));
            }
        }

        /// The process ends; the machine says so to whoever had a connection.
        void kill() {
            running = false;
            for (Node other : Set.copyOf(linked)) {
                linked.remove(other);
                other.linked.remove(this);
                links.send(number, other.number, 0, () -> {
                    other.work(() -> other.swim.unlinked(place, simulation.nowMillis()));
                    other.dial(this);
                });
            }
        }

        @Override
        public void send(long to, Message message) {
            Node other = byPlace.get(to);
            if (counting) {
                bytes += Codec.encode(message).length + AROUND;
            }
            long started = other.run;
            links.send(number, other.number, AROUND, () -> {
                if (other.running && other.run == started) {
                    other.work(() -> {
                        other.sender = this;
                        Message read = other.earlier && message instanceof Message.Beat beat
                                ? new Message.Beat(beat.sum())
                                : message;
                        other.swim.receive(place, read, simulation.nowMillis());
                    });
                }
            });
        }

        @Override
        public void changed(long member) {
            changes.accept(this);
        }

        @Override
        public byte[] sign(String domain, byte[] payload) {
            return signature(domain, place, payload);
        }

        @Override
        public boolean verify(String domain, long signer, byte[] payload, byte[] signature) {
            return Arrays.equals(signature, signature(domain, signer, payload));
        }

        @Override
        public boolean isMember(long member) {
            return byPlace.containsKey(member) && !expelled.contains(member);
        }

        /// How many members it takes for what.
        Map<Liveness, Long> count() {
            return swim.members().stream()
                    .collect(Collectors.groupingBy(
                            alive -> swim.state(alive.place(), simulation.nowMillis()), Collectors.counting()));
        }

        Liveness sees(Node other) {
            return swim.state(other.place, simulation.nowMillis());
        }
    }

    /// As good as one where nobody is able to make another's.
    static byte[] signature(String domain, long signer, byte[] payload) {
        long sum = RingPosition.mix(signer + domain.hashCode() * 31L + Arrays.hashCode(payload));
        return java.nio.ByteBuffer.allocate(Long.BYTES).putLong(sum).array();
    }
}
