package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.peer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A stateful replica without a local volume, whose node is cut off from the other two but keeps running.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class StatefulFailoverIT {
    private static final int ISOLATED = 2;

    @TempDir
    Path temp;

    @Test
    void it_fails_over_with_its_name_and_never_runs_twice() throws Exception {
        try (var network = new ContainerNetwork(temp, 3)) {
            network.push("busybox");
            direct(network.nodes.getFirst(), "containers");
            Path file = Files.writeString(temp.resolve("store.json"), """
                    {"name": "store", "image": "busybox", "command": ["sleep", "3600"], "stateful": true, "replicas": 1,
                     "placement": {"prefer": [{"members": "%s", "weight": 100}]}}""".formatted(peer(network.nodes.get(ISOLATED))));
            network.container("deploy", "--file", file.toString(), "--wait", "180")
                    .ok();
            network.awaitVoters(3);
            assertThat(network.containers("store", ISOLATED)).hasSize(1);

            network.host(ISOLATED).connect(false);

            await().atMost(SOON.multipliedBy(2))
                    .until(() -> !onOtherNodes(network).isEmpty());
            assertThat(network.containers("store", ISOLATED)).isEmpty();
            assertThat(onOtherNodes(network)).hasSize(1);
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(network.container("exec", "store/0", "--", "hostname")
                                    .out())
                            .contains("store-0"));
        }
    }

    private static List<String> onOtherNodes(ContainerNetwork network) throws IOException {
        List<String> addresses = new ArrayList<>(network.containers("store", 0));
        addresses.addAll(network.containers("store", 1));
        return addresses;
    }
}
