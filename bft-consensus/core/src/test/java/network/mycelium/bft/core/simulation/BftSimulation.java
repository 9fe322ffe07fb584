package network.mycelium.bft.core.simulation;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.Message.Decided;
import network.mycelium.bft.core.message.Message.Propose;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.simulation.Faults;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Scenario;
import network.mycelium.simulation.Simulation;

/// Validators with a client that asks for one number after the other. All invariants are always checked.
final class BftSimulation {
    private static final long TRIP = 300;

    final Simulation simulation;
    final Validators validators;
    final Invariants invariants;
    final SimplexConfig config;
    final Faults faults;
    final Block first;
    final Links links;

    /// A second copy of a validator, which gets half of its messages; null if there is none.
    SimulatedValidator clone;

    private final List<SimulatedValidator> nodes;
    private long asked;
    private boolean asks = true;
    private long messages;

    BftSimulation(long seed, Conditions conditions, SimplexConfig config, int size) {
        this.simulation = new Simulation(seed);
        this.links = new Links(simulation, conditions);
        this.config = config;
        this.validators = FakeSignatures.validators(size);
        this.invariants = new Invariants(validators);
        this.first = Block.first(validators.epoch(), Numbers.Ordered.NOTHING.root());
        this.nodes = IntStream.range(0, size)
                .mapToObj(number -> new SimulatedValidator(this, number))
                .toList();
        this.faults = new Faults(
                simulation,
                links,
                nodes.stream().map(node -> node.machine).toList(),
                name -> nodes.getFirst().status().leader() + 1);
        nodes.forEach(node -> node.machine.start());
    }

    /// Messages that were sent until now.
    long messages() {
        return messages;
    }

    int size() {
        return nodes.size();
    }

    SimulatedValidator validator(int number) {
        return nodes.get(number);
    }

    List<SimulatedValidator> honest() {
        return nodes.stream().filter(SimulatedValidator::isHonest).toList();
    }

    void send(SimulatedValidator from, int to, Message message) {
        SimulatedValidator target =
                clone != null && clone.number == to && simulation.random().nextBoolean() ? clone : nodes.get(to);
        messages++;
        int bytes = 200
                + switch (message) {
                    case Propose m -> m.block().bytes();
                    case Decided m -> m.blocks().stream().mapToInt(Block::bytes).sum();
                    default -> 0;
                };
        links.send(from.machine.number(), target.machine.number(), bytes, () -> target.receive(from.number, message));
    }

    /// Lets the client ask for the next number again and again, of all validators.
    void client(Duration period) {
        simulation.every(period, () -> {
            asked += asks ? 1 : 0;
            long wanted = asked;
            nodes.forEach(node -> simulation.after(TRIP, () -> node.ask(wanted)));
        });
    }

    void stopClient() {
        asks = false;
    }

    /// Asks all validators to order this number.
    void ask(long number) {
        asked = number;
        nodes.forEach(node -> node.ask(number));
    }

    long asked() {
        return asked;
    }

    void run(Duration time) {
        simulation.run(time);
    }

    /// @throws AssertionError if it does not become so in time
    void await(Duration most, String what, BooleanSupplier condition) {
        long until = simulation.nowMicros() + most.toNanos() / 1000;
        while (!condition.getAsBoolean()) {
            if (simulation.nowMicros() >= until) {
                throw new AssertionError("not within " + most.toMillis() + " ms: " + what + "; "
                        + nodes.stream()
                                .map(node -> node.number + " " + (node.machine.isUp() ? node.status() : "down"))
                                .toList());
            }
            run(Duration.ofMillis(10));
        }
    }

    /// Plays a scenario to its end, heals all, and checks that new numbers are ordered within two seconds, and
    /// that all correct validators come to have the same state.
    void play(Scenario scenario) {
        faults.play(scenario);
        run(scenario.end());
        faults.healAll();
        goesOn(Duration.ofSeconds(2));
        settles();
    }

    void goesOn(Duration within) {
        long before = asked;
        await(
                within,
                "a number after " + before,
                () -> honest().stream().anyMatch(node -> node.state().last() > before));
    }

    void settles() {
        stopClient();
        await(
                Duration.ofSeconds(20),
                "all have the number " + asked,
                () -> honest().stream()
                        .allMatch(node -> node.machine.isUp() && node.state().last() == asked));
        long heights = honest().stream()
                .mapToLong(SimulatedValidator::height)
                .distinct()
                .count();
        if (heights > 1
                || honest().stream().map(SimulatedValidator::state).distinct().count() > 1) {
            await(
                    Duration.ofSeconds(10),
                    "all are at the same height",
                    () -> honest().stream()
                                    .mapToLong(SimulatedValidator::height)
                                    .distinct()
                                    .count()
                            == 1);
        }
    }
}
