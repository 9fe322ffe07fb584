package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Names and mutable files outlive the node that wrote them.
@Tag("ipfs")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IpfsNamesIT {
    @TempDir
    Path temp;

    @Test
    void a_name_and_a_file_survive_their_writer_and_its_old_backup_rolls_nothing_back() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            List<NodeProcess> all = network.found(network.nodes("a", "b", "c"));
            TestNetwork.direct(all.getFirst(), "ipfs");
            all.forEach(node -> TestNetwork.awaitActive(node, "ipfs"));
            NodeProcess writer = all.getLast();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(rows(writer, "network", "nodes"))
                            .filteredOn(row -> row.getBoolean("alive"))
                            .hasSize(3));
            String name = rows(writer, "ipfs", "key", "gen", "site").getFirst().getString("name");
            publish(writer, "first");
            String backup = temp.resolve("backup").toString();
            writer.send("node", "backup", backup, "--plain").ok();
            publish(writer, "second");
            add(writer, "file", "--to-files", "/");
            writer.kill();

            for (NodeProcess node : all.subList(0, 2)) {
                node.send("ipfs", "gc").ok();
            }
            for (NodeProcess node : all.subList(0, 2)) {
                awaitContent(node, name, "second");
            }
            all.get(1).send("ipfs", "files", "mv", "/file", "/moved").ok();
            assertThat(all.getFirst().send("ipfs", "files", "ls").ok().out()).contains("moved");

            Files.move(writer.home, temp.resolve("lost"));
            writer.run("restore", backup).ok();
            NodeProcess restored = network.node("c");
            TestNetwork.awaitActive(restored, "ipfs");
            awaitContent(restored, name, "second");
            publish(restored, "third");
            awaitContent(all.getFirst(), name, "third");
            assertThat(rows(restored, "ipfs", "names").getFirst().getLong("sequence"))
                    .isEqualTo(2);
        }
    }

    private String add(NodeProcess node, String text, String option, String value) throws IOException {
        Path file = Files.writeString(temp.resolve(text), text);
        return rows(node, "ipfs", "add", file.toString(), "--no-pin", option, value)
                .getFirst()
                .getString("cid");
    }

    private void publish(NodeProcess node, String text) throws IOException {
        String cid = add(node, text, "--profile", "unixfs-v1-2025");
        node.send("ipfs", "name", "publish", cid, "--key", "site").ok();
    }

    /// One other member had it when the writer was answered; the rest follow.
    private static void awaitContent(NodeProcess node, String name, String text) {
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(node.send("ipfs", "cat", "/ipns/" + name).out().strip()).isEqualTo(text);
            assertThat(rows(node, "ipfs", "files", "ls")).hasSize(1);
            String path = "/" + rows(node, "ipfs", "files", "ls").getFirst().getString("name");
            assertThat(node.send("ipfs", "files", "read", path).ok().out().strip())
                    .isEqualTo("file");
        });
    }
}
