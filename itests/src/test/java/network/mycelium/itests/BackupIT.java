package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.peer;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Networks that lost all nodes but one, and all nodes but a backup.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("recovery")
class BackupIT {
    @TempDir
    Path temp;

    private static void lose(List<NodeProcess> nodes) throws Exception {
        for (NodeProcess node : nodes) {
            node.kill();
        }
        for (NodeProcess node : nodes) {
            try (Stream<Path> files = Files.walk(node.home)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static String name(NodeProcess node) {
        return node.home.getFileName().toString();
    }

    private static boolean runs(NodeProcess node, String component) throws IOException {
        return rows(node, "component", "list").stream()
                .anyMatch(row -> row.getString("name").equals(component)
                        && row.getString("state").equals("ACTIVE"));
    }

    /// Lets the network go on without those who are lost, by the command that the plan names, until it writes, runs
    /// what must run once, and has let a node in.
    ///
    /// @return that node
    private static NodeProcess rebuild(TestNetwork network, NodeProcess left, List<NodeProcess> lost, String next)
            throws Exception {
        List<String> names = lost.stream().map(BackupIT::name).toList();
        List<String> plan = new ArrayList<>();
        await().atMost(SOON).untilAsserted(() -> {
            String told = left.send("network", "rebuild", "--code", network.codes())
                    .ok()
                    .out();
            assertThat(told).contains("`network rebuild --lost ");
            plan.clear();
            plan.add(told.replaceAll("(?s).*--lost ([^`]*)`.*", "$1"));
            assertThat(plan.getFirst().split(",")).containsExactlyInAnyOrderElementsOf(names);
        });
        System.out.print(left.send("network", "rebuild", "--lost", plan.getFirst(), "--code", network.codes())
                .ok()
                .out());
        awaitVoters(left, 1);
        left.send("spore", "put", "test/key", next).ok();
        NodeProcess fresh = network.member(left, next);
        await().atMost(SOON).until(() -> runs(left, "greeter") || runs(fresh, "greeter"));
        awaitVoters(fresh, 2);
        return fresh;
    }

    @Test
    @Tag("smoke")
    void a_node_that_lost_its_disk_is_restored_with_its_key_and_its_directives() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess founder = network.founder();
            direct(founder, "greeter");
            String peer = peer(founder);
            String file = temp.resolve("backup").toString();
            String secret =
                    Files.writeString(temp.resolve("secret"), "correct horse\n").toString();
            founder.run("node", "backup", file, "--passphrase-file", secret).ok();

            lose(List.of(founder));
            founder.run("restore", file, "--passphrase-file", secret).ok();

            NodeProcess restored = network.node(name(founder));
            assertThat(peer(restored)).isEqualTo(peer);
            awaitActive(restored, "greeter");
        }
    }

    @Test
    void one_node_of_five_gives_the_network_back_and_so_does_its_backup() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            List<NodeProcess> all = network.network(5);
            direct(all.getFirst(), "spores", "--set", "grace.seconds=4");
            direct(all.getFirst(), "greeter", "--once");
            // Not the founder: whoever has the recovery codes can do it on any node.
            NodeProcess left = all.get(2);
            await().atMost(SOON).untilAsserted(() -> {
                assertThat(rows(left, "spore", "members")).hasSize(5);
                assertThat(left.send("network", "directives").ok().out()).contains("greeter");
            });
            List<NodeProcess> lost = new ArrayList<>(all);
            lost.remove(left);
            lose(lost);

            NodeProcess sixth = rebuild(network, left, lost, "sixth");

            String file = temp.resolve("backup").toString();
            String secret =
                    Files.writeString(temp.resolve("secret"), "correct horse\n").toString();
            assertThat(left.run("node", "backup", file, "--passphrase-file", secret)
                            .ok()
                            .out())
                    .contains("locked by the passphrase");
            assertThat(left.run("restore", file, "--passphrase-file", secret).err())
                    .contains("A node runs in");
            String peer = peer(left);
            lose(List.of(left, sixth));

            assertThat(left.run("restore", file, "--passphrase-file", secret)
                            .ok()
                            .out())
                    .contains("network  test", peer);
            NodeProcess restored = network.node(name(left));
            assertThat(peer(restored)).isEqualTo(peer);
            rebuild(network, restored, List.of(sixth), "seventh");

            String keys = restored.home.resolve("state/spores/keys").toString();
            restored.send("spore", "restore", keys, "--yes").ok();
            assertThat(restored.send("spore", "get", "test/key").ok().out()).contains("sixth");
        }
    }
}
