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
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/replicas.md on three hosts, and cuts the power of one while a client writes to etcd. On the page, `birch`
/// is that host.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ReplicasPageIT {
    private static final String PAGE = "docs/replicas.md";
    private static final int WRITES = 20;

    /// Writes key after key through the service, and prints those that etcd acknowledged.
    private static final String WRITER = "i=0; while :; do i=$((i+1)); "
            + "etcdctl --endpoints etcd:2379 put key/$i $i >/dev/null 2>&1 && echo key/$i; sleep 0.1; done";

    @TempDir
    Path temp;

    private ContainerNetwork network;

    @Test
    void etcd_loses_a_node_and_no_acknowledged_write() throws Exception {
        String page = Files.readString(ForeignPeers.checkout().resolve(PAGE));
        Files.writeString(temp.resolve("etcd.yaml"), page.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1"));
        Files.createSymbolicLink(
                Files.createDirectories(temp.resolve("home/.mycelium")).resolve("node"), temp.resolve("node0"));
        try (var hosts = new ContainerNetwork(temp, 3)) {
            network = hosts;
            var pages = new DocumentedNodes(temp);
            network.push("etcd");
            assertThat(pages.run(blocks(page).getFirst())).isEmpty();

            // The founder runs the commands, so a member on another host fails.
            int ordinal = nodeOf("etcd-1").equals("founder") ? 2 : 1;
            String node = nodeOf("etcd-" + ordinal);
            int victim = Integer.parseInt(node.substring("node".length()));
            startWriter();
            awaitMoreWrites();
            network.cutPower(victim);
            awaitMoreWrites();

            String failed =
                    page.replace("birch", node).replace("replica 1 waits", "replica %d waits".formatted(ordinal));
            assertThat(pages.run(blocks(failed).getLast())).isEmpty();
            assertStored(0);

            network.bootAgain(victim);
            await().atMost(SOON).until(() -> network.holders("etcd").equals(List.of(0, 1, 2)));
            awaitMoreWrites();
            assertThat(nodeOf("etcd-" + ordinal)).isEqualTo(node);
            assertStored(ordinal);
        }
    }

    private static List<ConsoleBlock> blocks(String page) {
        List<ConsoleBlock> blocks = ConsoleBlock.of(PAGE, page.lines().toList());
        assertThat(blocks).hasSize(2).allMatch(ConsoleBlock::isRun);
        return blocks;
    }

    private String nodeOf(String replica) throws IOException {
        return rows(network.nodes.getFirst(), "container", "services", "etcd").stream()
                .filter(row -> row.getString("replica").equals(replica))
                .findFirst()
                .orElseThrow()
                .getString("node");
    }

    /// The writer runs on the founder's host, which stays up.
    private void startWriter() throws IOException {
        String founder = rows(network.nodes.getFirst(), "network", "members").stream()
                .filter(row -> row.getString("name").equals("founder"))
                .findFirst()
                .orElseThrow()
                .getString("peer");
        Map<String, Object> writer = Map.of(
                "name",
                "writer",
                "image",
                "etcd",
                "ports",
                List.of(),
                "stopSignal",
                "KILL",
                "command",
                List.of("sh", "-c", WRITER),
                "placement",
                Map.of("prefer", List.of(Map.of("members", founder, "weight", 100))));
        Path file = Files.writeString(temp.resolve("writer.json"), new JSONObject(writer).toString());
        network.deploy("--file", file.toString());
        assertThat(network.holders("writer")).containsExactly(0);
    }

    private List<String> acknowledged() throws IOException {
        return network.container("logs", "writer")
                .ok()
                .out()
                .lines()
                .filter(line -> line.startsWith("key/"))
                .toList();
    }

    private void awaitMoreWrites() throws IOException {
        int before = acknowledged().size();
        await().atMost(SOON).until(() -> acknowledged().size() >= before + WRITES);
    }

    private void assertStored(int ordinal) throws IOException {
        List<String> acknowledged = acknowledged();
        String keys = network.container(
                        "exec",
                        "etcd/" + ordinal,
                        "--",
                        "etcdctl",
                        "--command-timeout=60s",
                        "get",
                        "key/",
                        "--prefix",
                        "--keys-only")
                .ok()
                .out();
        assertThat(keys.lines()).containsAll(acknowledged);
    }
}
