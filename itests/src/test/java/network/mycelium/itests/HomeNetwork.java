package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.Patience;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.RouterLab;
import org.awaitility.core.ConditionFactory;
import org.json.JSONArray;
import org.json.JSONObject;

/// Named nodes on the hosts of a [RouterLab]. A node's home is the directory of its name.
final class HomeNetwork implements AutoCloseable {
    final RouterLab lab;
    final TestNetwork network;
    private final Path temp;
    private final Map<String, Host> hosts = new ConcurrentHashMap<>();
    private final Map<String, NodeProcess> nodes = new ConcurrentHashMap<>();
    private final Map<String, String> peers = new ConcurrentHashMap<>();

    HomeNetwork(Path temp) throws IOException {
        this.temp = temp;
        this.lab = new RouterLab(temp);
        this.network = new TestNetwork(temp);
    }

    /// Boots a node on each host, or boots it again.
    void boot(Map<String, Host> added) throws Exception {
        hosts.putAll(added);
        List<Callable<NodeProcess>> boots = new ArrayList<>();
        added.forEach((name, host) -> boots.add(() -> {
            NodeProcess node = network.node(name, host.prefix());
            nodes.put(name, node);
            peers.put(name, TestNetwork.peer(node));
            return node;
        }));
        TestNetwork.boot(boots);
    }

    NodeProcess node(String name) {
        return nodes.get(name);
    }

    Host host(String name) {
        return hosts.get(name);
    }

    String peer(String name) {
        return peers.get(name);
    }

    void init(String founder) throws IOException {
        node(founder)
                .send(
                        "network",
                        "init",
                        "test",
                        "--name",
                        founder,
                        "--recovery-file",
                        temp.resolve("codes").toString())
                .ok();
    }

    void join(String issuer, String name, String... invitation) throws Exception {
        network.join(node(issuer), node(name), name, invitation);
    }

    /// Independent of JUnit, because a benchmark uses it too.
    static ConditionFactory soon(String what) {
        return await(what).pollDelay(Duration.ZERO).atMost(SOON).ignoreExceptionsMatching(Patience::isNotThereYet);
    }

    /// The output of `p2p nat`.
    JSONObject status(String name) throws IOException {
        return new JSONObject(node(name).send("p2p", "nat", "--json").ok().out());
    }

    /// The row of `p2p reach`.
    JSONObject reach(String from, String to) throws IOException {
        List<JSONObject> rows = rows(node(from), "p2p", "reach", to);
        assertThat(rows).hasSize(1);
        return rows.getFirst();
    }

    /// Waits until both nodes report one of these ways to reach each other.
    void awaitReach(String one, String other, String... ways) {
        soon("%s and %s: %s".formatted(one, other, List.of(ways)))
                .untilAsserted(() -> assertThat(List.of(reach(one, other), reach(other, one)))
                        .allSatisfy(row -> assertThat(row.getString("reach"))
                                .as(row.toString())
                                .isIn((Object[]) ways)));
    }

    void awaitRelays(String name, int count) {
        soon("%d relays of %s".formatted(count, name)).untilAsserted(() -> {
            JSONArray relays = status(name).getJSONArray("relays");
            assertThat(relays).hasSize(count);
        });
    }

    /// The relay that carries new streams between two nodes.
    String relayBetween(String from, String to) throws IOException {
        String reason = reach(from, to).getString("reason");
        assertThat(reason).startsWith("through ");
        return reason.substring("through ".length(), reason.indexOf(';'));
    }

    /// Waits until a ping is answered.
    void awaitTraffic(String from, String to) {
        soon("traffic from %s to %s".formatted(from, to))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() ->
                        node(from).send("p2p", "ping", peer(to), "--count", "1").ok());
    }

    @Override
    public void close() throws Exception {
        try {
            network.close();
        } finally {
            lab.close();
        }
    }

    /// Runs a line of a page in a shell on a host.
    int run(String name, String command, List<String> output) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(host(name).prefix());
        words.addAll(List.of("bash", "-c", command));
        var builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile());
        Map<String, String> environment = builder.environment();
        environment.put("PATH", Core.dist() + ":" + environment.get("PATH"));
        environment.put("HOME", temp.toString());
        environment.put("MYCELIUM_HOME", node(name).home.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.keySet().removeIf(key -> key.matches("(?i)JAVA_TOOL_OPTIONS|\\w+_proxy"));
        Process process = builder.start();
        try (var lines = process.inputReader()) {
            lines.lines().forEach(output::add);
        }
        return process.waitFor();
    }
}
