package network.mycelium.component.director.instance;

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
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director.Running;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.FailureDetector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Offer;
import network.mycelium.component.director.rollout.RolloutState;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.node.command.Access;

/// Nodes that place instances as real ones do, each by what it heard, half a second at a time. What they tell takes a
/// while, another one for each; they die, freeze and fall into parts.
final class SimulatedInstances {
    /// What works on sound nodes alone.
    static final String BAD = "bad";
    static final Offer OFFER = new Offer(1000, 4000, Map.of(), false);
    private static final int STEP = 500;
    private static final long SILENCE = 3_000;
    private static final long PATIENCE = 3_000;

    final class Node {
        final int number;
        private final Map<Integer, LiveMember> inbox = new HashMap<>();
        private LocalInstances local;
        private Rollouts rollouts;
        private FailureDetector detector;
        private long booted;
        boolean alive;
        boolean frozen;
        boolean maintained;
        Offer offer = OFFER;
        private List<RolloutState> disk = List.of();
        /// What it has, with since when.
        Map<String, Terms> terms = new TreeMap<>();
        private final Map<String, Long> since = new HashMap<>();

        private Node(int number) {
            this.number = number;
        }

        void boot() {
            rollouts = Rollouts.ofInstances(disk, all -> disk = List.copyOf(all));
            local = new LocalInstances(rollouts, () -> Instant.EPOCH);
            detector = new FailureDetector(() -> PATIENCE, _ -> 0);
            inbox.clear();
            since.clear();
            booted = now;
            alive = true;
        }

        private LiveMember beat() {
            List<Running> running = new ArrayList<>(rollouts.report());
            terms.values()
                    .forEach(one -> running.add(new Running(
                            one.component(),
                            Revisions.of(one.settings()),
                            !isHealthy(one.component())
                                    ? NodeState.STARTING
                                    : isBad(one) ? NodeState.FAILED : NodeState.ACTIVE,
                            "",
                            ReplicaCounts.of(one.settings()))));
            LiveMember plain = Members.heard(
                    Members.member(number, Access.STANDARD, List.of("hypha"), Map.of("zone", "z" + number % 3)),
                    now,
                    running.toArray(Running[]::new));
            return new LiveMember(plain.member(), plain.state().with(offer), plain.roles(), maintained, now);
        }

        private boolean isBad(Terms one) {
            return one.settings().containsValue(BAD) && !sound.contains(number);
        }

        boolean rejected() {
            return rollouts.report().stream().anyMatch(one -> one.state().equals(NodeState.REJECTED));
        }

        boolean isHealthy(String key) {
            return now - since.getOrDefault(key, now) >= 1_000;
        }

        private void step() {
            inbox.put(number, beat());
            inbox.values().removeIf(one -> now - one.atMillis() > SILENCE);
            List<LiveMember> living = detector.look(now, List.copyOf(inbox.values()), everybody);
            var view = Members.view(now, now - booted >= 4_000, number, living, everybody.size());
            LocalInstances.Part part =
                    local.decide(expanded(), Set.of(), view, view.settled(), List.copyOf(terms.values()), Set.of());
            Map<String, Terms> next = new TreeMap<>();
            part.terms().forEach(one -> next.put(one.component(), one));
            next.forEach((key, one) -> {
                if (!one.equals(terms.get(key))) {
                    since.put(key, now);
                    begun++;
                }
            });
            terms = next;
            terms.values().stream()
                    .filter(one -> isBad(one) && isHealthy(one.component()))
                    .forEach(one -> directives.stream()
                            .filter(directive -> directive.key().equals(one.component()))
                            .forEach(directive -> rollouts.reject(Revisions.asVersions(directive), "it fails")));
        }
    }

    final List<Node> nodes;
    final Random random;
    List<Directive> directives = List.of();
    /// Numbers of the nodes on which everything works.
    Set<Integer> sound = Set.of();
    /// How often an instance began on a node.
    int begun;
    private final Set<String> everybody;
    private int[] parts;
    private Map<Integer, LiveMember> before = Map.of();
    long now = 1_000;

    SimulatedInstances(Random random, int size) {
        this.random = random;
        this.nodes = IntStream.range(0, size).mapToObj(Node::new).toList();
        this.everybody = IntStream.range(0, size).mapToObj(Members::id).collect(Collectors.toSet());
        this.parts = new int[size];
        nodes.forEach(Node::boot);
    }

    private List<Directive> expanded() {
        return directives.stream().flatMap(one -> Ordinals.expand(one).stream()).toList();
    }

    /// How many replicas of an instance each node has.
    List<Integer> replicas(String name) {
        return nodes.stream()
                .map(node -> node.terms.get("containers/" + name))
                .map(terms -> terms == null ? 0 : ReplicaCounts.of(terms.settings()))
                .toList();
    }

    /// An instance without data, of which a node takes any number of replicas.
    static Directive stacked(String name, int count, int memory, ReplicaLayout layout) {
        return instance(name, count, 0, memory, new Spread("", 0, Integer.MAX_VALUE, layout))
                .with(Directive.State.of(Directive.State.Kind.NONE));
    }

    static Directive instance(String name, int count, int priority, int memory, Spread spread) {
        return new Directive(
                        "containers",
                        "",
                        Directive.Selector.EVERY,
                        count,
                        priority,
                        Optional.empty(),
                        Instant.MAX,
                        1,
                        Instant.EPOCH,
                        List.of(),
                        Map.of("pid~" + name + "/document", name),
                        Directive.Once.NO)
                .of(name, new Needs(memory, 0.1, Map.of()), spread, List.of());
    }

    /// Everybody is heard each time; some say what they said the time before.
    void step() {
        Map<Integer, LiveMember> beats = new HashMap<>();
        List<Node> awake =
                nodes.stream().filter(node -> node.alive && !node.frozen).toList();
        awake.forEach(node -> beats.put(node.number, node.beat()));
        for (Node node : awake) {
            beats.forEach((from, beat) -> {
                if (parts[from] == parts[node.number]) {
                    LiveMember said = random.nextInt(3) == 0 ? before.getOrDefault(from, beat) : beat;
                    node.inbox.put(
                            from, new LiveMember(said.member(), said.state(), said.roles(), said.maintained(), now));
                }
            });
        }
        awake.forEach(Node::step);
        before = beats;
        now += STEP;
    }

    void seconds(int count) {
        for (int i = 0; i < count * 1000 / STEP; i++) {
            step();
        }
    }

    void split(int... partOf) {
        parts = partOf.clone();
    }

    /// Whatever happens to nodes and cables for a while.
    void disturb(int seconds) {
        for (int i = 0; i < seconds; i++) {
            Node node = nodes.get(random.nextInt(nodes.size()));
            switch (random.nextInt(16)) {
                case 0 -> kill(node.number);
                case 1, 2, 3 -> {
                    if (!node.alive) {
                        node.boot();
                    }
                }
                case 4 -> split(random.ints(nodes.size(), 0, 2).toArray());
                case 5 -> split(new int[nodes.size()]);
                case 6 -> node.frozen = !node.frozen;
                default -> {}
            }
            seconds(1);
        }
    }

    void kill(int number) {
        nodes.get(number).alive = false;
        nodes.get(number).terms = new TreeMap<>();
    }

    boolean isWhole() {
        return IntStream.of(parts).distinct().count() == 1;
    }

    void mend() {
        split(new int[nodes.size()]);
        nodes.forEach(node -> {
            node.frozen = false;
            node.maintained = false;
        });
        nodes.stream().filter(node -> !node.alive).forEach(Node::boot);
    }

    /// Numbers of the nodes that have an instance.
    List<Integer> having(String name) {
        return nodes.stream()
                .filter(node -> node.alive && node.terms.containsKey("containers/" + name))
                .map(node -> node.number)
                .toList();
    }

    /// What the instances of a name are set to, by the numbers of their nodes.
    Map<Integer, String> documents(String name) {
        String key = "containers/" + name;
        return having(name).stream()
                .collect(Collectors.toMap(
                        Function.identity(),
                        number -> nodes.get(number).terms.get(key).settings().get("pid~" + name + "/document")));
    }

    long healthy(String name) {
        return having(name).stream()
                .filter(number -> nodes.get(number).isHealthy("containers/" + name))
                .count();
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        nodes.forEach(
                node -> lines.add("%d %s %s".formatted(node.number, node.alive ? "up" : "down", node.terms.keySet())));
        return String.join("\n", lines);
    }
}
