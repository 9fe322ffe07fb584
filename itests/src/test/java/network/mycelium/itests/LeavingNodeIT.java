package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a node saves and reports when it stops, is drained or leaves the network.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class LeavingNodeIT {
    @TempDir
    Path temp;

    @Test
    void a_stop_saves_a_network_volume_and_a_drain_and_a_departure_name_the_last_copies() throws Exception {
        Files.writeString(
                Files.createDirectories(temp.resolve("node0/config"))
                        .resolve("network.mycelium.containers.volumes.conf"),
                "gigabytes = 1\nsave.seconds = 3600\n");
        try (var network = new ContainerNetwork(temp, 1)) {
            network.push("busybox");
            NodeProcess first = network.nodes.getFirst();
            direct(first, "spores");
            direct(first, "ipfs");
            TestNetwork.awaitActive(first, "ipfs");
            network.awaitVoters(1);
            Path file = Files.writeString(temp.resolve("db.json"), """
                    {"name": "db", "image": "busybox", "command": ["sleep", "1000000"],
                     "volumes": [{"kind": "network", "source": "data", "target": "/data"},
                                 {"source": "cache", "target": "/cache"}]}""");
            network.deploy("--file", file.toString());
            network.container("exec", "db", "--", "sh", "-c", "echo acknowledged >/data/file")
                    .ok();

            first.terminate();
            network.bootAgain(0);

            NodeProcess node = network.nodes.getFirst();
            TestNetwork.awaitActive(node, "ipfs");
            String save = await().atMost(SOON)
                    .until(
                            () -> rows(node, "spore", "get", "containers/volumes/db_data")
                                    .getFirst()
                                    .getString("value"),
                            value -> !value.isEmpty());
            assertThat(save).doesNotContain("unsaved");
            assertThat(node.send("ipfs", "cat", save).ok().out()).contains("acknowledged");

            assertThat(node.send("node", "maintenance", "30").ok().out())
                    .contains("These cannot move:", "containers/db: stays", "the pin " + save);
            assertThat(node.send("network", "leave").ok().out())
                    .contains("volume db_cache of containers/db (current", "the pin " + save);
        }
    }
}
