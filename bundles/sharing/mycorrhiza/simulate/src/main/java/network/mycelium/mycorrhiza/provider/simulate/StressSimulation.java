package network.mycelium.mycorrhiza.provider.simulate;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.simulation.Faults;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Scenario;
import network.mycelium.simulation.Simulation;

/// Runs the market on many simulated nodes: first at the baseline load, then with failed nodes and a higher load.
/// The nodes fail silently, as in a power cut, which takes the longest to detect.
final class StressSimulation {
    static final int MAX_NODES = 250;

    /// The limit of nodes times load. A run shares the node's heap, and its memory grows with its requests.
    private static final int MAX_NODE_LOAD = 500;
    /// The membership protocol suspects a member after this silence, with its default settings.
    static final Duration DEFAULT_SILENCE = Duration.ofSeconds(3);

    /// When the first request is made, in simulated milliseconds. The nodes announce their offers before.
    static final long START = 2_000;

    static final long FAILURE = START + 30_000;
    /// When the last request is made.
    static final long END = FAILURE + 30_000;

    /// The longest wait for the last requests to end.
    private static final long DRAIN = 60_000;

    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final Duration SLICE = Duration.ofMillis(50);
    /// With a mean request of 2.5 CPUs for 6 seconds, this uses 30 % of a node's 8 CPUs.
    private static final double REQUESTS_PER_NODE_AND_SECOND = 0.16;
    /// How often a watcher checks for silent members.
    private static final Duration SILENCE_CHECK = Duration.ofMillis(400);
    /// The hops in which a suspicion is confirmed and reaches all members.
    private static final int SUSPICION_HOPS = 4;

    /// The links between the nodes.
    enum Network {
        LAN,
        INTERNET;

        Links.Conditions conditions() {
            return this == LAN ? Links.Conditions.LOCAL : Links.Conditions.INTERNET;
        }
    }

    /// @param load the request rate after the failure, as a multiple of the rate before
    /// @param failBroker whether the broker is always among the failed nodes
    record Parameters(
            int nodes,
            double failureRate,
            double load,
            boolean failBroker,
            Network network,
            Duration silence,
            long seed) {
        Parameters {
            if (nodes * load > MAX_NODE_LOAD) {
                throw new IllegalArgumentException(
                        "Too many requests: --nodes times --load is at most %d. Lower one of them."
                                .formatted(MAX_NODE_LOAD));
            }
            long failures = Math.round(nodes * failureRate);
            if (failures == nodes) {
                throw new IllegalArgumentException(
                        "Invalid --fail %s: all %d nodes would fail. Lower it.".formatted(failureRate, nodes));
            }
            if (failBroker && failures == 0) {
                throw new IllegalArgumentException(
                        "--fail-broker requires a failed node. Raise --fail or --nodes, or omit --fail-broker.");
            }
        }

        int failures() {
            return (int) Math.round(nodes * failureRate);
        }
    }

    private record RequestKey(PeerId requester, String id) {}

    private final Parameters parameters;
    private final Simulation simulation;
    private final Links links;
    private final SimulatedMesh mesh;
    /// Separate from the simulation's generator, so the workload does not depend on the messages that are sent.
    private final Random workload;

    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Map<PeerId, SimulatedNode> byPeer = new HashMap<>();
    private final Map<RequestKey, RequestTrace> traces = new LinkedHashMap<>();
    private final Set<PeerId> failed = new HashSet<>();
    private List<SimulatedNode> live = nodes;
    private long detected = FAILURE;

    private StressSimulation(Parameters parameters) {
        this.parameters = parameters;
        simulation = new Simulation(parameters.seed());
        links = new Links(simulation, parameters.network().conditions());
        workload = new Random(simulation.random().nextLong());
        mesh = new SimulatedMesh(SimulatedMesh.TYPE.links(), SimulatedMesh.TYPE.maxConnections(), workload);
    }

    static StressResult run(Parameters parameters) throws InterruptedException {
        return new StressSimulation(parameters).run();
    }

    private StressResult run() throws InterruptedException {
        while (mesh.size() < parameters.nodes()) {
            addNode();
        }
        // The rendezvous order of brokers is independent of a node's age, and so of its degree.
        Collections.shuffle(nodes, workload);
        List<MarketMember> members = members();
        nodes.forEach(node -> node.start(members));
        simulation.after(START * 1000, this::request);
        runUntil(FAILURE);
        fail(victims());
        runUntil(END);
        while (simulation.nowMillis() < END + DRAIN && hasOpenRequests()) {
            runUntil(simulation.nowMillis() + 1000);
        }
        return StressResult.of(
                List.copyOf(traces.values()),
                failed,
                failed.contains(nodes.getFirst().peer),
                detected,
                mesh.graph(_ -> true),
                mesh.graph(node -> !failed.contains(mesh.peer(node))));
    }

    private void addNode() {
        int number = mesh.size();
        mesh.addNode();
        PeerId peer = mesh.peer(number);
        var node = new SimulatedNode(
                simulation, number, peer, (to, message) -> send(number, to, message), status -> trace(peer, status));
        nodes.add(node);
        byPeer.put(peer, node);
    }

    private void send(int from, PeerId to, byte[] message) {
        SimulatedNode receiver = byPeer.get(to);
        links.send(from, receiver.machine.number(), message.length, () -> receiver.receive(mesh.peer(from), message));
    }

    private void trace(PeerId requester, RequestStatus status) {
        traces.computeIfAbsent(new RequestKey(requester, status.id()), _ -> new RequestTrace(requester, status))
                .update(status, simulation.nowMillis(), failed);
    }

    private List<MarketMember> members() {
        return live.stream()
                .map(node -> MarketMember.of(node.peer, "node" + node.machine.number()))
                .toList();
    }

    /// Makes one request and schedules the next, as a Poisson process. The live nodes make all requests.
    private void request() {
        long now = simulation.nowMillis();
        if (now >= END) {
            return;
        }
        Amounts amounts = Amounts.of(1 + workload.nextInt(4), 1024L * (1 + workload.nextInt(4)));
        Duration duration = Duration.ofMillis(workload.nextLong(2_000, 10_000));
        live.get(workload.nextInt(live.size()))
                .request(ResourceRequest.of(amounts, duration)
                        .withDeadline(Instant.ofEpochMilli(now).plus(DEADLINE)));
        double rate = REQUESTS_PER_NODE_AND_SECOND * nodes.size() * (now < FAILURE ? 1 : parameters.load());
        simulation.after((long) (-StrictMath.log(1 - workload.nextDouble()) / rate * 1e6), this::request);
    }

    private List<SimulatedNode> victims() {
        List<SimulatedNode> order = new ArrayList<>(nodes);
        Collections.shuffle(order.subList(parameters.failBroker() ? 1 : 0, order.size()), workload);
        return order.subList(0, parameters.failures());
    }

    private void fail(List<SimulatedNode> victims) {
        if (victims.isEmpty()) {
            return;
        }
        String numbers = victims.stream()
                .map(node -> Integer.toString(node.machine.number()))
                .collect(Collectors.joining(","));
        new Faults(simulation, links, nodes.stream().map(node -> node.machine).toList(), Integer::valueOf)
                .play(Scenario.parse("0s crash " + numbers));
        victims.forEach(node -> failed.add(node.peer));
        live = nodes.stream().filter(node -> !failed.contains(node.peer)).toList();
        List<MarketMember> members = members();
        long spread = SILENCE_CHECK
                .plus(parameters.network().conditions().farthest().multipliedBy(SUSPICION_HOPS))
                .toMillis();
        for (SimulatedNode node : live) {
            long delay = parameters.silence().toMillis() + workload.nextLong(spread);
            detected = Math.max(detected, FAILURE + delay);
            node.machine.after(delay * 1000, () -> node.setMembers(members));
        }
    }

    private boolean hasOpenRequests() {
        return traces.values().stream()
                .anyMatch(trace -> trace.ended == RequestTrace.NEVER && !failed.contains(trace.requester));
    }

    private void runUntil(long millis) throws InterruptedException {
        while (simulation.nowMillis() < millis) {
            SimulationRunner.checkCancelled();
            simulation.run(SLICE);
        }
    }
}
