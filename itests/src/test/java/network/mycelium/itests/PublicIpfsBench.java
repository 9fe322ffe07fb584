package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import network.mycelium.itests.KuboSwarm.Kubo;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.load.ComponentCost;

/// DHT lookups of a node and of Kubo, both as clients of the same Kubo servers in a closed network. The links have no
/// delay. Each time includes the call: the node's control socket, or Kubo's RPC API.
///
/// Arguments: an empty directory, Kubo's program, and optionally `--json`. `-Dservers=N` and `-Druns=N` set the size.
public final class PublicIpfsBench {
    private static final int SERVERS = Integer.getInteger("servers", 40);
    private static final int RUNS = Integer.getInteger("runs", 21);
    private static final int WARM_UP = RUNS / 2;
    /// Lookups of each kind, after which the JVM has compiled their code.
    private static final int COMPILED = 150;

    private final Map<String, Metric> metrics = new LinkedHashMap<>();
    private final List<Kubo> servers = new ArrayList<>();
    private final Path directory;
    private NodeProcess node;
    private Kubo client;

    private PublicIpfsBench(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] words) throws Exception {
        var bench = new PublicIpfsBench(Path.of(words[0]));
        try (var swarm = new KuboSwarm(Path.of(words[1]), Files.createDirectory(bench.directory.resolve("hosts")));
                var network = new TestNetwork(bench.directory)) {
            bench.run(swarm, network);
        }
        Metric.print(bench.metrics.values(), List.of(words).contains("--json"));
    }

    private void run(KuboSwarm swarm, TestNetwork network) throws Exception {
        Host host = swarm.host();
        node = network.node("node", host.prefix());
        node.send("component", "load", "ipfs").ok();
        servers.add(swarm.kubo("dhtserver"));
        while (servers.size() < SERVERS) {
            servers.add(swarm.kubo("dhtserver", servers.getFirst()));
        }
        for (Kubo server : servers) {
            server.awaitPeers("wan", Math.min(SERVERS - 1, 10));
        }
        double before = settledMegabytes();

        client = swarm.kubo("dhtclient", servers.getFirst());
        node.send("component", "load", "ipfs-public").ok();
        node.send(
                        "node",
                        "config",
                        KuboSwarm.SETTINGS,
                        "mode=client",
                        "bootstrap=" + servers.getFirst().address())
                .ok();
        KuboSwarm.awaitStatus(node, "state", "connected");
        client.awaitPeers("wan", Math.min(SERVERS, 10));
        for (int run = -WARM_UP; run < RUNS; run++) {
            lookUp(run, "new node", 1);
        }

        // Two rounds of the check for idle connections.
        ComponentCost.pass(Duration.ofSeconds(12));
        metric("memory added to a node with ipfs", "MB").ours(settledMegabytes() - before);
        Metric idle = metric("idle connections", "");
        idle.ours(KuboSwarm.status(node).getInt("connections"));
        idle.peer("Kubo", (double) client.run("swarm", "peers").lines().count());

        lookUp(-WARM_UP - 1, "", COMPILED);
        for (int run = RUNS; run < 2 * RUNS; run++) {
            lookUp(run, "warm", 1);
        }
    }

    private double settledMegabytes() throws Exception {
        ComponentCost.pass(ComponentCost.SETTLED);
        return ComponentCost.residentMegabytes(node.pid());
    }

    /// @param run negative if it does not count
    private void lookUp(int run, String phase, int times) throws Exception {
        Kubo owner = servers.get(Math.floorMod(run, SERVERS));
        Path file = Files.writeString(directory.resolve("content"), "run " + run);
        String cid = owner.run("add", "--quiet", "--pin=false", file.toString());
        owner.call("routing/provide?arg=" + cid);
        String name = owner.run("key", "gen", "run" + run);
        owner.call("name/publish?key=run%d&arg=%s".formatted(run, cid));
        String absent = Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, name.getBytes(UTF_8)))
                .toString();

        String first = "routing/findprovs?num-providers=1&arg=" + cid;
        for (int i = 0; i < times; i++) {
            compare(run, "first provider, " + phase, owner.id(), first, "findprovs", cid, "--num-providers", "1");
            compare(run, "absent content, " + phase, "", "routing/findprovs?arg=" + absent, "findprovs", absent);
            compare(run, "IPNS name, " + phase, cid, "name/resolve?nocache=true&arg=" + name, "resolve", name);
        }
    }

    private void compare(int run, String what, String expected, String request, String... routing) throws Exception {
        List<String> command = new ArrayList<>(List.of("ipfs", "routing"));
        command.addAll(List.of(routing));
        Callable<String> ours =
                () -> node.send(command.toArray(String[]::new)).ok().out();
        Callable<String> kubo = () -> client.call(request);
        // The first of the two wakes the servers, so they take turns.
        boolean oursFirst = run % 2 == 0;
        double first = millis(oursFirst ? ours : kubo, expected);
        double second = millis(oursFirst ? kubo : ours, expected);
        if (run >= 0) {
            Metric metric = metric("lookup: " + what, "ms");
            metric.ours(oursFirst ? first : second);
            metric.peer("Kubo", oursFirst ? second : first);
        }
    }

    private static double millis(Callable<String> lookup, String expected) throws Exception {
        long began = System.nanoTime();
        String result = lookup.call();
        double millis = (System.nanoTime() - began) / 1e6;
        assertThat(result).contains(expected);
        return millis;
    }

    private Metric metric(String name, String unit) {
        return metrics.computeIfAbsent(name, _ -> new Metric(name, unit));
    }
}
