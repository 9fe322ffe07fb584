package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Volumes of the network, whose nodes die.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ContainerVolumesIT {
    private static final int NODES = 3;
    /// A lock outlives its holder by 15 seconds, and what a node that was killed had runs there for another minute.
    private static final Duration LONGEST = Duration.ofMinutes(3);

    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void storage() throws Exception {
        for (int i = 0; i < NODES; i++) {
            Path config = Files.createDirectories(temp.resolve("node" + i + "/config"));
            Files.writeString(
                    config.resolve("network.mycelium.containers.volumes.conf"), "gigabytes = 1\nsave.seconds = 5\n");
        }
        network = new ContainerNetwork(temp, NODES);
        network.push("busybox");
        NodeProcess founder = network.nodes.getFirst();
        direct(founder, "spores");
        // The dead one is asked, too.
        direct(founder, "ipfs", "--set", "network.mycelium.ipfs/patience.seconds=10");
        for (NodeProcess node : network.nodes) {
            TestNetwork.awaitActive(node, "ipfs");
        }
        network.awaitVoters(NODES);
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static String in(String command) throws IOException {
        return network.container("exec", "db", "--", "sh", "-c", command)
                .ok()
                .out()
                .strip();
    }

    /// Waits until all nodes are told of another archive than before.
    private static String savedAfter(String before) {
        return await().atMost(LONGEST)
                .until(
                        () -> rows(network.nodes.getFirst(), "spore", "get", "containers/volumes/db_data")
                                .getFirst()
                                .getString("value"),
                        now -> !now.startsWith(before));
    }

    /// Has something saved that was written after an earlier archive: at the end of a container all is, and while it
    /// runs only for a tenth of the time.
    private static String savedAtTheEnd(int holder, String before) throws IOException {
        await().atMost(LONGEST).untilAsserted(() -> in("cat /proc/uptime >/data/other"));
        network.nodes.get(holder).send("container", "restart", "db").ok();
        return savedAfter(before);
    }

    @Test
    void the_next_node_goes_on_with_what_a_dead_one_saved() throws Exception {
        // The founder gives the commands, so it must not be the one that dies.
        network.nodes.getFirst().send("node", "maintenance", "30").ok();
        Path file = Files.writeString(temp.resolve("db.json"), """
                {"name": "db", "image": "busybox", "command": ["sleep", "1000000"],
                 "volumes": [{"kind": "network", "source": "data", "target": "/data"}]}""");
        network.deploy("--file", file.toString());
        int holder = network.holders("db").getFirst();
        assertThat(in("echo kept >/data/file; hostname")).isEqualTo("db-1");
        // An archive that was begun before has none of it; those after that have all.
        String kept = savedAtTheEnd(holder, savedAtTheEnd(holder, savedAfter("unsaved")))
                .split(" ", 2)[0];
        await().atMost(LONGEST)
                .until(() -> rows(network.nodes.getFirst(), "ipfs", "replicas").stream()
                        .anyMatch(row -> row.getString("cid").equals(kept) && row.getInt("kept") > 1));
        network.nodes.get(holder).kill();
        await().atMost(LONGEST)
                .until(() -> network.holders("db").stream().noneMatch(List.of(0, holder)::contains)
                        && !network.holders("db").isEmpty());
        await().atMost(LONGEST)
                .untilAsserted(() -> assertThat(in("cat /data/file; hostname")).isEqualTo("kept\ndb-1"));
        network.bootAgain(holder);
        await().atMost(LONGEST).until(() -> network.containers("db", holder).isEmpty());
        network.undeploy("db");
    }

    @Test
    void a_drain_returns_when_another_node_serves_all_that_was_written() throws Exception {
        network.nodes.getFirst().send("node", "maintenance", "30").ok();
        Path file = Files.writeString(temp.resolve("notes.json"), """
                {"name": "notes", "image": "busybox", "command": ["sleep", "1000000"],
                 "volumes": [{"kind": "network", "source": "data", "target": "/data"}]}""");
        network.deploy("--file", file.toString());
        int holder = network.holders("notes").getFirst();
        network.container("exec", "notes", "--", "sh", "-c", "echo last >/data/file")
                .ok();
        NodeProcess drained = network.nodes.get(holder);
        assertThat(drained.send("node", "maintenance", "30").ok().out()).contains("The node is drained.");
        assertThat(network.containers("notes", holder)).isEmpty();
        await().atMost(LONGEST).until(() -> network.holders("notes").equals(List.of(NODES - holder)));
        assertThat(network.container("exec", "notes", "--", "cat", "/data/file")
                        .ok()
                        .out())
                .contains("last");
        drained.send("node", "maintenance", "off").ok();
        network.undeploy("notes");
    }
}
