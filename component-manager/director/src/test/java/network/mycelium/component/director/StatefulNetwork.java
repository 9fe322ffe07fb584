package network.mycelium.component.director;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.instance.Drain;
import network.mycelium.component.director.instance.Explanation;
import network.mycelium.component.director.instance.InstancePlacement;
import network.mycelium.component.director.instance.LocalInstances;
import network.mycelium.component.director.instance.Revisions;
import network.mycelium.component.director.instance.Shortfall;
import network.mycelium.component.director.member.FailureDetector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Offer;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.component.director.state.Homes;
import network.mycelium.component.director.state.Inventory;
import network.mycelium.component.director.state.Ownership;
import network.mycelium.component.director.state.StateLedger;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.identity.Member;
import network.mycelium.node.command.Access;

/// Simulated nodes that run the real scheduler, placement, ledger and ownership, half a second at a time. Reports and
/// inventories arrive late. The workload with the data is a [StatefulWorkload].
final class StatefulNetwork {
    static final String KEY = "containers/db";
    private static final Offer OFFER = new Offer(1000, 4000, Map.of(), false);
    private static final int STEP = 500;
    private static final long SILENCE = 3_000;

    final class Node {
        final int number;
        final String peer;
        final StatefulWorkload workload;
        private final Member member;
        private final Map<String, Inventory> disk = new HashMap<>();
        private final Map<Integer, LiveMember> inbox = new HashMap<>();
        private List<Directive> known = List.of();
        private LocalInstances local;
        private Scheduler scheduler;
        private FailureDetector detector;
        private Drain drain;
        private long booted;
        StateLedger ledger;
        Ownership ownership;
        NetworkView view;
        Map<String, Terms> terms = new TreeMap<>();
        Optional<List<Remaining>> undrained = Optional.empty();
        boolean alive;
        /// Reachable, while its director has not started.
        boolean booting;
        /// Its reports are those of format 2.
        boolean old;
        /// Components that have yet to register a second holder.
        Set<String> awaited = Set.of();

        boolean maintained;
        boolean revoked;
        int side;

        private Node(int number) {
            this.number = number;
            this.peer = Members.id(number);
            this.member = Members.member(number, Access.STANDARD, List.of(), Map.of("node", "n" + number));
            this.workload = new StatefulWorkload(kind, this, StatefulNetwork.this);
        }

        void boot() {
            ledger = new StateLedger(peer, disk.values(), one -> disk.put(one.peer(), one));
            ownership = new Ownership(ledger, () -> List.of(workload), present -> awaited);
            local = new LocalInstances(Rollouts.ofInstances(List.of(), all -> {}), () -> Instant.EPOCH, ledger::view);
            scheduler = new Scheduler(new Rollouts(List.of(), all -> {}, 0, Optional::empty));
            detector = new FailureDetector(() -> SILENCE, _ -> 0);
            drain = new Drain(ownership);
            inbox.clear();
            booted = now;
            alive = true;
        }

        void kill() {
            alive = false;
            workload.crash();
        }

        /// Copies the disk. The result puts that copy back.
        Runnable snapshot() {
            Map<String, Inventory> inventories = Map.copyOf(disk);
            Runnable data = workload.snapshot();
            return () -> {
                disk.clear();
                disk.putAll(inventories);
                data.run();
            };
        }

        boolean reaches(Node other) {
            return alive && other.alive && side == other.side && !revoked && !other.revoked;
        }

        boolean isInMajority() {
            return nodes.stream().filter(this::reaches).count() * 2 > nodes.size();
        }

        private LiveMember beat() {
            if (booting) {
                return new LiveMember(peer, member, NodeState.UNKNOWN, Set.of(), false, now);
            }
            List<Running> running = terms.values().stream()
                    .map(one -> new Running(
                            one.component(),
                            Revisions.of(one.settings()),
                            one.component().equals(KEY) ? workload.state() : NodeState.ACTIVE,
                            ""))
                    .toList();
            var component = new Running("containers", "1.0.0", NodeState.ACTIVE, "");
            NodeState state = NodeState.UNKNOWN
                    .running(Stream.concat(running.stream(), Stream.of(component))
                            .toList())
                    .with(OFFER);
            if (!old) {
                state = state.withLedger(ledger.digest()).withListed(ownership.listed());
            }
            return new LiveMember(peer, member, state, Set.of(), maintained, now);
        }

        private void step() throws IOException {
            if (booting) {
                return;
            }
            if (isInMajority()) {
                known = directives;
            }
            inbox.put(number, beat());
            inbox.values().removeIf(one -> now - one.atMillis() > SILENCE);
            Set<String> members = nodes.stream()
                    .filter(one -> !one.revoked || one.equals(this))
                    .map(one -> one.peer)
                    .collect(Collectors.toSet());
            Map<String, LiveMember> living = new HashMap<>();
            detector.look(now, List.copyOf(inbox.values()), members).forEach(one -> living.put(one.peer(), one));
            view = new NetworkView(
                    now,
                    now - booted >= BootPhase.SETTLE.toMillis(),
                    peer,
                    living,
                    members.size(),
                    other -> Optional.of(other).filter(members::contains),
                    other -> "node" + node(other).number);
            decide(members.stream()
                    .filter(one -> !living.containsKey(one))
                    .map(view.name())
                    .toList());
            workload.step(terms.containsKey(KEY));
        }

        private void decide(List<String> absent) throws IOException {
            var all = new DesiredState.Directives(known, Set.of(), List.of()).map(ledger.view()::effective);
            Set<String> fences = equals(fenceHolder) ? Set.of(KEY) : Set.of();
            ownership.observe(all.ofInstances(), view, absent, terms.keySet());
            var part = local.decide(
                    all.ofInstances(), Set.of(), view, view.settled(), List.copyOf(terms.values()), fences);
            var roles = new LocalRoles(List.of(), Set.of());
            Scheduler.Outcome outcome = scheduler
                    .decide(all.ofComponents(), roles, view, true, fences)
                    .with(part, List.of(), Set.of());
            InstancePlacement placement = local.placement();
            ownership.evacuate(placement::destination, key -> placement.of(key).contains(peer));
            undrained = drain.look(all.given(), terms.keySet(), placement, view, ledger.view());
            terms = part.terms().stream().collect(Collectors.toMap(Terms::component, Function.identity()));
            if (outcome.fenced().containsKey(KEY)) {
                wantFence(outcome.fenced().get(KEY));
            }
        }

        /// @return whether this node has the fence now
        boolean wantFence(boolean wanted) {
            if (wanted && fenceHolder == null && now >= fenceFree && isInMajority()) {
                fenceHolder = this;
                token++;
            } else if (!wanted && equals(fenceHolder)) {
                fenceHolder = null;
            }
            return equals(fenceHolder);
        }

        /// What `node health` reports here about the workload.
        List<String> shortfall() {
            return new Shortfall(directive(), local.placement(), view, ledger.view()).reasons();
        }
    }

    final Random random;
    final List<Node> nodes = new ArrayList<>();
    private final StatefulWorkload.Kind kind;
    private List<Directive> directives = List.of();
    private Map<Integer, LiveMember> before = Map.of();
    private long fenceFree;
    /// Null while nobody has the workload's fence.
    Node fenceHolder;
    long token;
    /// The last archive of a network volume.
    Set<String> archive = Set.of();
    long archivedMillis;
    long now = 1_000;

    StatefulNetwork(StatefulWorkload.Kind kind, long seed, int size) {
        this.kind = kind;
        this.random = new Random(seed);
        IntStream.range(0, size).forEach(number -> join());
        seconds(6);
    }

    Node join() {
        var node = new Node(nodes.size());
        nodes.add(node);
        node.boot();
        return node;
    }

    Node node(String peer) {
        return nodes.stream().filter(one -> one.peer.equals(peer)).findFirst().orElseThrow();
    }

    static Directive instance(String name, int count, int priority, int memory, Map<String, String> labels, Once once) {
        return new Directive(
                        "containers",
                        "",
                        new Directive.Selector(List.of(), labels),
                        count,
                        priority,
                        Optional.empty(),
                        Instant.MAX,
                        1,
                        Instant.EPOCH,
                        List.of(),
                        Map.of("pid~" + name + "/document", name),
                        once)
                .of(name, new Needs(memory, 0.1, Map.of()), Spread.NODES, List.of());
    }

    /// Signs the workload's directive, as the publisher does.
    void deploy(int count) {
        Node signer = witness();
        Directive asked = instance("db", count, 1, 200, Map.of(), kind.once).with(kind.declared());
        direct(Homes.assign(
                asked,
                directives.stream().filter(one -> one.key().equals(KEY)).findFirst(),
                signer.ledger.view(),
                one -> Explanation.of(one, directives, signer.view.living().values(), signer.ledger.view())
                        .placed(),
                peer -> signer.view.living().get(peer).runs(KEY)));
    }

    void direct(Directive directive) {
        withdraw(directive.key());
        directives = Stream.concat(directives.stream(), Stream.of(directive)).toList();
    }

    void withdraw(String key) {
        directives = directives.stream().filter(one -> !one.key().equals(key)).toList();
    }

    Directive directive() {
        return directives.stream()
                .filter(one -> one.key().equals(KEY))
                .findFirst()
                .orElseThrow();
    }

    /// A node on the side of the majority.
    Node witness() {
        return nodes.stream().filter(Node::isInMajority).findFirst().orElseThrow();
    }

    /// The nodes on which the workload takes writes.
    List<Node> serving() {
        return nodes.stream().filter(node -> node.workload.serving).toList();
    }

    void seconds(int count) {
        try {
            for (int i = 0; i < count * 1000 / STEP; i++) {
                step();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void step() throws IOException {
        if (fenceHolder != null && !fenceHolder.isInMajority()) {
            fenceHolder.workload.crash();
            fenceHolder = null;
            fenceFree = now + 5_000;
        }
        Map<Integer, LiveMember> beats = new HashMap<>();
        List<Node> awake = nodes.stream().filter(node -> node.alive).toList();
        awake.forEach(node -> beats.put(node.number, node.beat()));
        for (Node node : awake) {
            for (Node from : awake) {
                if (node.reaches(from) && !node.equals(from)) {
                    hear(node, from, beats.get(from.number));
                }
            }
        }
        for (Node node : awake) {
            node.step();
        }
        before = beats;
        now += STEP;
    }

    private void hear(Node node, Node from, LiveMember beat) throws IOException {
        LiveMember said = random.nextInt(3) == 0 ? before.getOrDefault(from.number, beat) : beat;
        node.inbox.put(
                from.number,
                new LiveMember(from.peer, said.member(), said.state(), said.roles(), said.maintained(), now));
        // A node that has just started syncs before it counts as settled.
        if (random.nextInt(3) == 0 || now - node.booted < BootPhase.SETTLE.toMillis()) {
            for (Inventory inventory : from.ledger.inventories()) {
                node.ledger.merge(inventory);
            }
        }
    }
}
