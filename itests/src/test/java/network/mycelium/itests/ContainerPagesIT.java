package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the command blocks of the pages on containers, volumes and dead hosts. In them, `birch` is the node that got
/// the volume first, and `cedar` is the other node beside the founder.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ContainerPagesIT {
    @TempDir
    Path temp;

    private ContainerNetwork network;
    private DocumentedNodes pages;

    @BeforeEach
    void nodes() throws Exception {
        network = new ContainerNetwork(temp, 3);
        pages = new DocumentedNodes(temp);
        Files.createSymbolicLink(
                Files.createDirectories(temp.resolve("home/.mycelium")).resolve("node"), temp.resolve("node0"));
    }

    @AfterEach
    void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private void follow(String page, Map<String, String> names) throws Exception {
        List<String> lines = Files.readAllLines(ForeignPeers.checkout().resolve(page)).stream()
                .map(line -> Pattern.compile("birch|cedar").matcher(line).replaceAll(name -> names.get(name.group())))
                .toList();
        for (ConsoleBlock block : ConsoleBlock.of(page, lines)) {
            assertThat(block.isRun())
                    .as("%s line %d is run", page, block.line())
                    .isTrue();
            assertThat(pages.run(block)).isEmpty();
        }
    }

    @Test
    void the_page_on_containers_is_true() throws Exception {
        network.push("nginx");
        Files.writeString(temp.resolve("password.txt"), "a long password");
        Files.writeString(temp.resolve("site.conf"), "gzip on;");
        follow("docs/containers.md", Map.of("birch", "node1", "cedar", "node2"));
    }

    @Test
    void a_local_volume_stays_in_a_drain_moves_by_hand_and_is_awaited_when_its_host_dies() throws Exception {
        network.push("redis");
        NodeProcess founder = network.nodes.getFirst();
        // The first replica goes to node1, because the others are in maintenance.
        NodeProcess cedar = network.nodes.get(2);
        founder.send("node", "maintenance", "30").ok();
        cedar.send("node", "maintenance", "30").ok();
        await().atMost(SOON).until(() -> inMaintenance(founder) == 2);
        network.deploy("db", "--image", "redis", "--volume", "data:/data");
        NodeProcess birch = network.nodes.get(1);
        assertThat(birch.send("volume", "export", "db_data", temp + "/live.tar")
                        .ok()
                        .out())
                .contains("A container still uses the volume.");
        assertThat(birch.send("volume", "remove", "db_data", "--yes").err()).contains("is in use by a container");
        cedar.send("node", "maintenance", "off").ok();
        cedar.send("component", "load", "containers").ok();
        follow("docs/volumes.md", Map.of("birch", "node1", "cedar", "node2"));

        await().atMost(SOON).until(() -> rows(founder, "volume", "list").size() == 1);
        network.cutPower(2);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(founder.send("node", "health").err())
                        .contains("containers/db: waits for node2, which has its data and is unreachable"));
        assertThat(network.containers("db", 1)).isEmpty();
        follow("docs/dead-hosts.md", Map.of("birch", "node2", "cedar", "node1"));
    }

    private static long inMaintenance(NodeProcess seer) throws IOException {
        return rows(seer, "network", "nodes").stream()
                .filter(node -> !node.isNull("maintenance"))
                .count();
    }
}
