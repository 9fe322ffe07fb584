package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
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
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The primary spore on real nodes whose disks go back in time.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class SporeRecoveryIT {
    @TempDir
    Path temp;

    private static void shell(String script, Path... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
        Stream.of(arguments).map(Path::toString).forEach(command::add);
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    private static String name(NodeProcess node) {
        return node.home.getFileName().toString();
    }

    private static long put(NodeProcess node, String value) throws Exception {
        return new JSONObject(node.send("spore", "put", "app/key", value, "--json")
                        .ok()
                        .out())
                .getLong("revision");
    }

    private static void awaitOwnCopy(NodeProcess node, String value) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(node, "spore", "get", "app/key", "--stale"))
                        .extracting(row -> row.getString("value"))
                        .containsExactly(value));
    }

    private static String health(NodeProcess node) throws Exception {
        NodeProcess.Answer answer = node.send("node", "health");
        return answer.out() + answer.err();
    }

    private static List<NodeProcess> group(TestNetwork network) throws Exception {
        List<NodeProcess> all = network.network(3);
        direct(all.getFirst(), "spores", "--set", "grace.seconds=2");
        awaitVoters(all.getFirst(), 3);
        return all;
    }

    @Test
    void a_voter_that_was_rolled_back_catches_up_and_carries_the_majority() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            List<NodeProcess> all = group(network);
            NodeProcess founder = all.getFirst();
            NodeProcess victim = all.getLast();
            put(founder, "old");
            awaitOwnCopy(victim, "old");
            Path copy = temp.resolve("copy");
            victim.kill();
            shell("cp -a $1 $2", victim.home, copy);
            victim = network.node(name(victim));
            put(founder, "new");
            awaitOwnCopy(victim, "new");

            victim.kill();
            await().atMost(SOON).untilAsserted(() -> assertThat(health(founder)).contains("node2 does not respond"));
            assertThat(rows(founder, "spore", "members"))
                    .as("long after the grace period")
                    .hasSize(3);
            shell("rm -r $1; mv $2 $1", victim.home, copy);
            victim = network.node(name(victim));
            awaitOwnCopy(victim, "new");

            all.get(1).kill();
            put(founder, "with two of three");
            awaitOwnCopy(victim, "with two of three");
        }
    }

    /// Waits until the members have this run's generation, which travels with the head of the audit log.
    private static void awaitWitnessed(NodeProcess node, String before) throws Exception {
        await().atMost(SOON)
                .ignoreExceptions()
                .until(() -> !generation(node.home).equals(before));
        put(node, "witnessed");
        long entries =
                Files.readAllLines(node.home.resolve("state/network/audit.log")).size();
        await().atMost(SOON)
                .until(() -> rows(node, "network", "audit", "--check").stream()
                        .anyMatch(row -> row.getLong("entries") >= entries));
    }

    private static String generation(Path home) throws IOException {
        return Files.readString(home.resolve("state/network/generation"));
    }

    @Test
    void no_write_is_lost_if_a_disk_goes_back_while_all_nodes_are_off_or_its_copy_boots() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(3);
            NodeProcess founder = all.getFirst();
            direct(founder, "spores");
            awaitVoters(founder, 3);
            awaitWitnessed(all.get(1), "");
            Path snapshot = temp.resolve("snapshot");
            all.get(2).kill();
            all.get(1).terminate();
            shell("cp -a $1 $2; rm -rf $2/run", all.get(1).home, snapshot);
            NodeProcess victim = network.node("node1");
            awaitOwnCopy(victim, "witnessed");
            await().atMost(SOON).untilAsserted(() -> put(victim, "restarted"));
            awaitWitnessed(victim, generation(snapshot));
            put(founder, "on two nodes");
            victim.kill();
            founder.terminate();
            shell("rm -r $1; cp -a $2 $1", victim.home, snapshot);

            List<NodeProcess> again = network.nodes("node1", "node2", name(founder));
            again.forEach(node -> awaitOwnCopy(node, "on two nodes"));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(health(again.getFirst())).contains("disk went back in time"));
            assertThat(victim.home.resolve("state/restored")).content().startsWith("rollback ");

            NodeProcess copy = network.node("snapshot");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(health(again.getLast())).contains("node1 is cloned"));
            await().atMost(SOON).untilAsserted(() -> put(again.getLast(), "beside a clone"));
            copy.terminate();
            for (NodeProcess node : again) {
                awaitOwnCopy(node, "beside a clone");
                await().atMost(SOON)
                        .untilAsserted(() -> node.send("node", "health").ok());
            }
        }
    }

    @Test
    void a_copy_of_a_voter_that_runs_beside_it_is_named_by_health() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(3);
            NodeProcess founder = all.getFirst();
            direct(founder, "spores");
            awaitVoters(founder, 3);
            NodeProcess original = all.getLast();
            original.kill();
            shell("cp -a $1 $2; rm -r $2/run", original.home, temp.resolve("clone"));
            network.nodes(name(original), "clone");

            await().atMost(SOON).untilAsserted(() -> assertThat(health(founder)).contains("node2 runs twice"));
            assertThat(put(founder, "1")).isPositive();
        }
    }

    @Test
    void a_restored_founder_forces_an_empty_group_only_when_told_and_the_others_keep_the_keys() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            List<NodeProcess> all = group(network);
            NodeProcess founder = all.getFirst();
            String backup = temp.resolve("backup").toString();
            String secret =
                    Files.writeString(temp.resolve("secret"), "correct horse\n").toString();
            founder.run("node", "backup", backup, "--passphrase-file", secret).ok();
            long before = put(founder, "acknowledged");
            awaitOwnCopy(all.getLast(), "acknowledged");
            for (NodeProcess node : all) {
                node.kill();
            }
            shell("rm -r $1", founder.home);
            founder.run("restore", backup, "--passphrase-file", secret).ok();
            NodeProcess restored = network.node(name(founder));
            restored.send("network", "alone").ok();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(health(restored)).contains("no member of the Raft group"));

            assertThat(restored.send("spore", "force", "--yes").err()).contains("all keys would be lost");
            assertThat(restored.send("spore", "force", "--empty").err()).contains("Nothing was changed");
            assertThat(restored.send("spore", "force", "--empty", "--yes").ok().out())
                    .contains("begins with no keys");
            awaitVoters(restored, 1);
            assertThat(put(restored, "forced")).isGreaterThan(before + 1_000_000_000);

            NodeProcess returned = network.node(name(all.getLast()));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(health(returned)).contains("state/spores/dropped-"));
            String file = health(returned).replaceAll("(?s).*?(/\\S+/dropped-[0-9a-f-]+).*", "$1");
            restored.send("spore", "restore", file, "--merge", "--yes").ok();
            awaitOwnCopy(returned, "acknowledged");
        }
    }
}
