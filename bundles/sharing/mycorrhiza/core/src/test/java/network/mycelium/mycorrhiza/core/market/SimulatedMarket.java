package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Simulation;

/// Nodes under the simulator. Their numbers are the broker order, and each notices a lost member after 3 s.
public final class SimulatedMarket {
    static final Instant START = Instant.parse("2026-03-02T12:00:00Z");

    private static final long DETECTION = 3_000;

    public final Simulation simulation;
    public final Links links;
    public final List<SimulatedNode> nodes = new ArrayList<>();

    private final Map<PeerId, SimulatedNode> byPeer = new HashMap<>();
    private final long[][] lastSeen;

    public SimulatedMarket(long seed, int size) {
        this(seed, size, Links.Conditions.LOCAL);
    }

    SimulatedMarket(long seed, int size, Links.Conditions conditions) {
        simulation = new Simulation(seed);
        links = new Links(simulation, conditions);
        lastSeen = new long[size][size];
        for (int number = 0; number < size; number++) {
            var node = new SimulatedNode(this, number);
            nodes.add(node);
            byPeer.put(node.peer, node);
        }
        nodes.forEach(node -> node.machine.start());
        simulation.every(Duration.ofMillis(250), () -> nodes.forEach(this::watch));
        run(1);
    }

    static ResourceRequest cpus(int cpus, int seconds) {
        return ResourceRequest.of(Amounts.of(cpus, 0), Duration.ofSeconds(seconds));
    }

    static OfferTerms offer(int cpus, double price) {
        return OfferTerms.of(Amounts.of(cpus, 0)).withPrice(Price.of(price));
    }

    public SimulatedNode node(int number) {
        return nodes.get(number);
    }

    public SimulatedNode node(PeerId peer) {
        return byPeer.get(peer);
    }

    void run(double seconds) {
        simulation.run(Duration.ofMillis(Math.round(seconds * 1000)));
    }

    /// Runs until the condition holds, and fails if that takes longer than the simulated time.
    void await(double seconds, BooleanSupplier condition) {
        long limit = simulation.nowMillis() + Math.round(seconds * 1000);
        while (!condition.getAsBoolean()) {
            assertThat(simulation.nowMillis())
                    .as(() -> "time for the condition, with "
                            + nodes.stream().map(one -> one.core.requests()).toList())
                    .isLessThan(limit);
            run(0.005);
        }
    }

    private void watch(SimulatedNode observer) {
        List<MarketMember> members = new ArrayList<>();
        long[] seen = lastSeen[observer.number];
        for (SimulatedNode other : nodes) {
            if (other.machine.isUp() && links.carries(other.number, observer.number)) {
                seen[other.number] = simulation.nowMillis();
            }
            if (other.equals(observer) || simulation.nowMillis() - seen[other.number] < DETECTION) {
                members.add(other.asMember());
            }
        }
        if (observer.machine.isUp()) {
            observer.setMembers(members);
        }
    }
}
