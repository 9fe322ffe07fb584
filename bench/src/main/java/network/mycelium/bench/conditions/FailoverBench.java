package network.mycelium.bench.conditions;

import static network.mycelium.testkit.TestNetwork.rows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.DoubleConsumer;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Laboratory;

/// Failover on an idle LAN, after a kill and after a power cut. The victim is Raft's leader and runs one replica of a
/// component. The system property `earlier` names another distribution to compare with.
public final class FailoverBench {
    private static final int NODES = 3;
    private static final int RUNS = Integer.getInteger("runs", 5);
    /// Lets the JIT finish with the boot, so that the LAN is idle.
    private static final Duration REST = Duration.ofSeconds(Integer.getInteger("rest", 30));
    private static final String COMPONENT = "greeter";

    private final Laboratory lab;
    private final TestNetwork network;
    private final Path dist;
    private final List<NodeProcess> nodes = new ArrayList<>();

    private FailoverBench(Laboratory lab, TestNetwork network, Path dist) {
        this.lab = lab;
        this.network = network;
        this.dist = dist;
    }

    private interface Results {
        DoubleConsumer of(String name);
    }

    /// @param args `--json` or nothing
    public static void main(String[] args) throws Exception {
        Map<String, Metric> metrics = new LinkedHashMap<>();
        measure(NodeProcess.dist(), name -> metrics.computeIfAbsent(name, _ -> new Metric(name, "s"))::ours);
        String earlier = System.getProperty("earlier", "");
        if (!earlier.isEmpty()) {
            measure(Path.of(earlier), name -> seconds -> metrics.get(name).peer("earlier", seconds));
        }
        Metric.print(metrics.values(), List.of(args).contains("--json"));
    }

    private static void measure(Path dist, Results results) throws Exception {
        Path temp = Files.createTempDirectory("bench");
        try (var lab = new Laboratory(temp, NODES);
                var network = new TestNetwork(temp)) {
            var bench = new FailoverBench(lab, network, dist);
            for (int i = 0; i < NODES; i++) {
                bench.nodes.add(bench.boot(i));
            }
            TestNetwork.direct(network.found(bench.nodes).getFirst(), "spores");
            bench.failOver("replica", results, "--on", "1");
            bench.failOver("singleton", results, "--once");
        }
    }

    private NodeProcess boot(int host) throws Exception {
        lab.host(host).connect(true);
        return network.node("node" + host, lab.host(host).prefix(), dist);
    }

    private void failOver(String kind, Results results, String... placement) throws Exception {
        List<String> words = new ArrayList<>(List.of(COMPONENT));
        words.addAll(List.of(placement));
        TestNetwork.direct(nodes.getFirst(), words.toArray(String[]::new));
        for (int run = 0; run < 2 * RUNS; run++) {
            boolean powerCut = run % 2 == 1;
            String fault = powerCut ? "power cut" : "kill";
            int victim = prepareVictim();
            NodeProcess survivor = nodes.get((victim + 1) % NODES);
            long begin = System.nanoTime();
            lab.host(victim).connect(!powerCut);
            nodes.get(victim).kill();
            double write =
                    until(begin, () -> survivor.send("spore", "put", "a", "b").exit() == 0);
            double moved = until(begin, () -> !holders().isEmpty());
            results.of(fault + ": until a Raft write").accept(write);
            results.of(fault + ": until a " + kind + " runs").accept(moved);
            System.err.printf("%s: a write after %.2f s, the %s after %.1f s%n", fault, write, kind, moved);
            nodes.set(victim, boot(victim));
        }
    }

    /// Makes the node with the component the leader.
    private int prepareVictim() throws Exception {
        nodes.forEach(node -> TestNetwork.awaitVoters(node, NODES));
        Thread.sleep(REST);
        int victim = nodes.getFirst()
                .await("one replica")
                .until(this::holders, all -> all.size() == 1)
                .getFirst();
        String peer = TestNetwork.peer(nodes.get(victim));
        if (rows(nodes.getFirst(), "spore", "members").stream()
                .noneMatch(row -> row.getString("peer").equals(peer)
                        && row.getString("role").equals("leads"))) {
            nodes.getFirst().send("spore", "transfer", peer).ok();
        }
        Thread.sleep(REST.dividedBy(10));
        return victim;
    }

    private List<Integer> holders() throws IOException {
        List<Integer> holders = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            if (nodes.get(i).isAlive()
                    && rows(nodes.get(i), "component", "list").stream()
                            .anyMatch(row -> row.getString("name").equals(COMPONENT)
                                    && row.getString("state").equals("ACTIVE"))) {
                holders.add(i);
            }
        }
        return holders;
    }

    private double until(long begin, Callable<Boolean> condition) {
        nodes.getFirst().await("the failover").until(condition);
        return (System.nanoTime() - begin) / 1e9;
    }
}
