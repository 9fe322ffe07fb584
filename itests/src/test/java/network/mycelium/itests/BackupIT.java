package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.peer;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
    /// What an operator is promised. Here several nodes share a machine with other tests.
    private static final Duration PROMISED = Duration.ofSeconds(60);

    private static final int SHARED = 3;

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
        await().atMost(SOON)
                .until(() -> left.send("spore", "put", "test/key", next).exit() == 0);
        NodeProcess fresh = network.member(left, next);
        await().atMost(SOON).until(() -> runs(left, "greeter") || runs(fresh, "greeter"));
        await().atMost(SOON).until(() -> runs(fresh, "spores"));
        return fresh;
    }

    private static void keepsPromise(String what, long begin) {
        Duration taken = Duration.ofNanos(System.nanoTime() - begin);
        System.out.printf("%s in %.1f s%n", what, taken.toMillis() / 1e3);
        assertThat(taken).isLessThan(PROMISED.multipliedBy(SHARED));
    }

    @Test
    void one_node_of_five_gives_the_network_back_and_so_does_its_backup() throws Exception {
        try (var network = new TestNetwork(temp)) {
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
            long begin = System.nanoTime();
            NodeProcess sixth = rebuild(network, left, lost, "sixth");
            keepsPromise("One node of five gave the network back", begin);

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
            begin = System.nanoTime();
            assertThat(left.run("restore", file, "--passphrase-file", secret)
                            .ok()
                            .out())
                    .contains("network  test", peer);
            NodeProcess restored = network.node(name(left));
            assertThat(peer(restored)).isEqualTo(peer);
            rebuild(network, restored, List.of(sixth), "seventh");
            keepsPromise("A backup gave the network back", begin);
            String keys = restored.home.resolve("state/spores/keys").toString();
            restored.patiently("spore", "restore", keys);
            assertThat(restored.patiently("spore", "get", "test/key").out()).contains("sixth");
        }
    }
}
