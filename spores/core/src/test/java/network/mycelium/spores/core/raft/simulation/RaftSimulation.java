package network.mycelium.spores.core.raft.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.simulation.Faults;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Scenario;
import network.mycelium.simulation.Simulation;
import network.mycelium.simulation.history.Linearizability;
import network.mycelium.simulation.history.Operation;
import network.mycelium.simulation.history.Operation.Kind;
import network.mycelium.simulation.history.Operation.Outcome;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;

/// A group of nodes with clients that read, write and compare-and-set. All checkers are always on.
///
/// Beside the actions of [Faults], a scenario knows the node `leader`, and: `learner N`, `voter N`, `remove N` (one
/// change, of
/// one or more nodes), `transfer N`, `hangup N` (others are told that the connection to a node broke, which lives).
final class RaftSimulation {
    private static final Duration PATIENCE = Duration.ofMillis(800);
    private static final long TRIP = 300;

    final Simulation simulation;
    final RaftConfig config;
    final List<Checker> checkers =
            List.of(new Checker.OneLeaderPerTerm(), new Checker.SameHistory(), new Checker.TermsGrow());
    final Faults faults;
    int snapshotEvery = 50;
    boolean rollsBack;
    private final Links links;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<Operation> history = new ArrayList<>();
    private final long[] lastWritten = new long[Registers.CLIENTS];
    private long lastValue;
    private boolean clientsAsk = true;

    /// @param voters how many nodes found the group
    /// @param spares more nodes, which belong to no group yet
    RaftSimulation(long seed, Conditions conditions, RaftConfig config, int voters, int spares) {
        this.simulation = new Simulation(seed);
        this.links = new Links(simulation, conditions);
        this.config = config;
        Configuration founders = Configuration.of(
                IntStream.rangeClosed(1, voters).mapToObj(String::valueOf).toArray(String[]::new));
        for (int number = 1; number <= voters + spares; number++) {
            nodes.add(new SimulatedNode(this, number, number <= voters ? founders : Configuration.NONE));
        }
        this.faults = new Faults(
                        simulation,
                        links,
                        nodes.stream().map(node -> node.machine).toList(),
                        name -> leader().map(node -> node.machine.number()).orElse(1))
                .action("learner", words -> change(words, Change::learner))
                .action("voter", words -> change(words, Change::voter))
                .action("hangup", this::hangUp)
                .action("remove", words -> change(words, Change::removed))
                .action(
                        "transfer",
                        words -> leader().ifPresent(node ->
                                node.ask(raft -> raft.transfer(words.getFirst(), node.machine.nowMicros() / 1000))));
        nodes.forEach(node -> node.machine.start());
    }

    private void change(List<String> words, java.util.function.Function<String, Change> wish) {
        List<Change> changes = faults.nodes(words.getFirst()).stream()
                .map(String::valueOf)
                .map(wish)
                .toList();
        leader().ifPresent(node -> node.ask(raft -> raft.change(changes)));
    }

    private void hangUp(List<String> words) {
        faults.nodes(words.getFirst()).forEach(number -> hungUp(node(number)));
    }

    SimulatedNode node(int number) {
        return nodes.get(number - 1);
    }

    /// Who leads the latest term.
    Optional<SimulatedNode> leader() {
        return nodes.stream()
                .filter(SimulatedNode::leads)
                .max(java.util.Comparator.comparingLong(node -> node.status().term()));
    }

    void send(SimulatedNode from, String to, Message message) {
        SimulatedNode target = nodes.get(Integer.parseInt(to) - 1);
        int bytes = 50
                + switch (message) {
                    case Append append ->
                        append.entries().stream()
                                .mapToInt(e -> 20 + e.data().length)
                                .sum();
                    case SnapshotChunk chunk -> chunk.data().length;
                    default -> 0;
                };
        links.send(from.machine.number(), target.machine.number(), bytes, () -> target.receive(from.name, message));
    }

    /// Others hear that a node's process ended, if they hear anything of its machine.
    void hungUp(SimulatedNode ended) {
        for (SimulatedNode other : nodes) {
            links.send(ended.machine.number(), other.machine.number(), 50, () -> other.lost(ended.name));
        }
    }

    // Clients.

    /// Lets clients ask one thing after the other, of keys that each shares with another.
    void clients(int count, Duration pause) {
        for (int client = 0; client < count; client++) {
            int process = client;
            simulation.after(simulation.random().nextInt(100_000), () -> ask(process, pause));
        }
    }

    void stopClients() {
        clientsAsk = false;
    }

    private void ask(int process, Duration pause) {
        if (!clientsAsk) {
            return;
        }
        var random = simulation.random();
        Kind kind = Kind.values()[random.nextInt(3)];
        String key = "k" + process / 2;
        long expected = kind == Kind.CAS ? lastWritten[process / 2] : 0;
        long value = kind == Kind.READ ? 0 : ++lastValue;
        lastWritten[process / 2] = kind == Kind.WRITE ? value : expected;
        long now = simulation.nowMicros();
        var operation = new Operation(process, kind, key, value, expected, Outcome.UNKNOWN, now, 0);
        history.add(operation);
        new Attempt(operation, history.size() - 1, pause).begin();
    }

    /// A client that sends the same command again until it knows the outcome.
    private final class Attempt {
        private final Operation operation;
        private final int place;
        private final Duration pause;
        private int tries;

        Attempt(Operation operation, int place, Duration pause) {
            this.operation = operation;
            this.place = place;
            this.pause = pause;
        }

        void begin() {
            int attempt = ++tries;
            boolean guess = simulation.random().nextInt(4) == 0;
            SimulatedNode target =
                    guess ? nodes.get(simulation.random().nextInt(nodes.size())) : leader().orElse(nodes.getFirst());
            byte[] command = Registers.command(operation, place + 1L);
            simulation.after(
                    TRIP,
                    () -> target.submit(
                            operation, command, answer -> simulation.after(TRIP, () -> answered(attempt, answer))));
            simulation.after(PATIENCE.toNanos() / 1000, () -> answered(attempt, Optional.empty()));
        }

        private void answered(int attempt, Optional<Operation> answer) {
            if (attempt != tries) {
                return;
            }
            tries++;
            long wait = simulation.random().nextLong(pause.toNanos() / 500);
            if (answer.isPresent()) {
                history.set(place, answer.get());
                simulation.after(wait, () -> ask(operation.process(), pause));
            } else if (clientsAsk) {
                simulation.after(wait, this::begin);
            }
        }
    }

    /// An operation with its end.
    Operation ended(Operation asked, long value, boolean done) {
        return new Operation(
                asked.process(),
                asked.kind(),
                asked.key(),
                value,
                asked.expected(),
                done ? Outcome.OK : Outcome.FAILED,
                asked.invoked(),
                simulation.nowMicros() + TRIP);
    }

    List<Operation> history() {
        return history;
    }

    // Runs.

    void run(Duration time) {
        simulation.run(time);
    }

    /// Plays a scenario to its end, heals all, and checks that the group is as good as new within ten election
    /// time-outs.
    void play(Scenario scenario) {
        faults.play(scenario);
        try {
            run(scenario.end());
            faults.healAll();
            stopClients();
            // The messages that a pause has held back lengthen the timeouts first.
            run(config.electionTimeout());
            run(electionTimeout().multipliedBy(9));
            checkConverged();
            if (!rollsBack && nodes.stream().anyMatch(node -> node.rollbacksSeen > 0)) {
                throw new AssertionError("a rollback was reported, and there was none");
            }
            Linearizability.check(history);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nin the scenario\n" + scenario, e);
        }
    }

    /// The longest that any node has now.
    private Duration electionTimeout() {
        return Duration.ofMillis(
                nodes.stream().mapToLong(SimulatedNode::electionMillis).max().orElseThrow());
    }

    /// All members have the same state, and a command comes about.
    private void checkConverged() {
        SimulatedNode leader =
                leader().orElseThrow(() -> new AssertionError("nobody leads after healing: " + states()));
        long before = leader.state().index();
        var last = new Operation(Registers.CLIENTS - 1, Kind.WRITE, "end", 1, 0, Outcome.OK, 0, 0);
        leader.ask(raft -> raft.propose(Registers.command(last, 1)));
        // The news of a commit may get lost some times in turn.
        run(config.electionTimeout().multipliedBy(4));
        Set<Long> hashes =
                members(leader).stream().map(node -> node.state().hash()).collect(Collectors.toSet());
        if (leader.state().index() == before || hashes.size() != 1) {
            throw new AssertionError("not all members have the leader's state after healing: " + states());
        }
        simulation.record(hashes.iterator().next());
    }

    private List<SimulatedNode> members(SimulatedNode leader) {
        return leader.status().configuration().members().stream()
                .map(name -> node(Integer.parseInt(name)))
                .toList();
    }

    private String states() {
        return nodes.stream()
                .map(node -> "%n%s: %s, applied %d, up %s"
                        .formatted(node.name, node.status(), node.state().index(), node.machine.isUp()))
                .collect(Collectors.joining());
    }
}
