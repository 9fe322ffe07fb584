package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitAlive;
import static network.mycelium.testkit.TestNetwork.awaitVersion;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades a network of format 2 node by node, as docs/upgrade.md says. Between the steps every node writes, and every
/// node reads all that was acknowledged.
@Tag("recovery")
@Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RollingUpgradeIT {
    private static final List<String> NAMES = List.of("founder", "node1", "node2");

    @TempDir
    Path temp;

    private final List<NodeProcess> nodes = new ArrayList<>();
    /// The CID of each text that was written as a key and as a file, and appended to the container's volume.
    private final Map<String, String> written = new LinkedHashMap<>();

    private Laboratory laboratory;
    private TestNetwork network;
    private String stamp;
    private int round;

    @Test
    void old_and_new_nodes_share_a_network_and_lose_no_write() throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        Path old = EarlierRelease.of(EarlierRelease.FORMAT_2).dist();
        try (var hosts = new Laboratory(temp, NAMES.size());
                var processes = new TestNetwork(temp)) {
            laboratory = hosts;
            network = processes;
            found(old);
            writeAndRead();
            // The node with the volume and the disk goes last.
            for (int i = NAMES.size() - 1; i >= 0; i--) {
                nodes.get(i).terminate();
                nodes.set(i, boot(i, Core.dist()));
                assertBuilds(i);
                writeAndRead();
            }
            for (NodeProcess node : nodes) {
                assertThat(rows(node, "component", "history"))
                        .filteredOn(event -> event.toString().contains("from another build"))
                        .extracting(event -> event.getString("component"))
                        .contains("spores", "ipfs", "containers");
            }
        }
    }

    private NodeProcess boot(int number, Path dist) throws IOException {
        Path config = Files.createDirectories(temp.resolve(NAMES.get(number)).resolve("config"));
        Files.writeString(
                config.resolve("network.mycelium.component.conf"),
                "start.timeout.millis = 60000\nready.timeout.millis = 60000\n");
        return network.add(NodeProcess.launch(laboratory.host(number).prefix(), dist, config.getParent())
                .awaitReady());
    }

    /// The founder has the workloads, because it is alone when they are deployed.
    private void found(Path old) throws Exception {
        Path images = temp.resolve("images");
        CleanRoot.run(ForeignPeers.checkout().resolve("itests/fixtures/images"), images)
                .ok();
        NodeProcess founder = boot(0, old);
        nodes.add(founder);
        network.init(founder);
        for (String component : List.of("spores", "ipfs", "containers")) {
            direct(founder, component);
            awaitActive(founder, component);
        }
        awaitVoters(founder, 1);
        for (String image : List.of("ledger", "stamp")) {
            founder.send("container", "import", images.resolve(image).toString(), image)
                    .ok();
        }
        founder.send("container", "deploy", "ledger", "--image", "ledger", "--volume", "data:/data")
                .ok();
        founder.send("container", "deploy", "stamp", "--vm", "stamp", "--memory", "64")
                .ok();
        stamp = UpgradedWorkloads.stamps(founder).getFirst();
        for (int i = 1; i < NAMES.size(); i++) {
            nodes.add(network.join(founder, boot(i, old), NAMES.get(i)));
        }
        network.operators(nodes, "node1", "node2");
    }

    /// @param first the lowest number of an upgraded node
    private void assertBuilds(int first) throws IOException {
        Path core = Core.dist().resolve("core/00-core");
        String build = Files.readString(core.resolve("version")).strip() + "+"
                + Files.readString(core.resolve("build")).strip();
        Map<String, String> expected = new TreeMap<>();
        NAMES.forEach(name -> expected.put(name, NAMES.indexOf(name) < first ? "unknown" : build));
        await().atMost(SOON).untilAsserted(() -> {
            Map<String, String> shown = new TreeMap<>();
            rows(nodes.get(first), "network", "nodes")
                    .forEach(row -> shown.put(row.getString("node"), row.getString("build")));
            assertThat(shown).isEqualTo(expected);
        });
    }

    private void writeAndRead() throws Exception {
        round++;
        for (NodeProcess node : nodes) {
            NAMES.forEach(name -> awaitAlive(node, name));
            awaitActive(node, "ipfs");
            awaitVoters(node, NAMES.size());
            UpgradedWorkloads.awaitServing(node, "ledger");
        }
        String version = round + ".0.0";
        // An old node and a new one in turn.
        NodeProcess operator = nodes.get(round % nodes.size());
        network.publish(operator, TestNetwork.weather(version));
        if (round == 2) {
            // The first upgraded node signs fields that the other two do not know.
            direct(operator, "weather@" + version, "--order", "stop-first", "--check", "command:component list");
        } else {
            direct(operator, "weather@" + version);
        }
        for (NodeProcess node : nodes) {
            write(node, "round%d/%s".formatted(round, node.home.getFileName()));
        }
        awaitVersion(nodes, version);
        for (NodeProcess node : nodes) {
            assertHasAll(node);
        }
    }

    private void write(NodeProcess node, String text) throws IOException {
        node.send("spore", "put", text, text).ok();
        node.send("container", "exec", "ledger", "--", "/ledger", text).ok();
        Path file = Files.writeString(temp.resolve("added"), text);
        written.put(text, rows(node, "ipfs", "add", file.toString()).getFirst().getString("cid"));
    }

    private void assertHasAll(NodeProcess node) throws IOException {
        assertThat(rows(node, "spore", "get", "round", "--prefix"))
                .extracting(key -> key.getString("value"))
                .containsExactlyInAnyOrderElementsOf(written.keySet());
        node.send("ipfs", "gc").ok();
        for (Map.Entry<String, String> file : written.entrySet()) {
            assertThat(node.send("ipfs", "cat", file.getValue()).ok().out().strip())
                    .isEqualTo(file.getKey());
        }
        UpgradedWorkloads.assertKept(node, List.copyOf(written.keySet()), stamp);
        assertThat(rows(node, "network", "nodes"))
                .allMatch(row -> row.getJSONArray("not understood").isEmpty(), "reports are understood");
    }
}
