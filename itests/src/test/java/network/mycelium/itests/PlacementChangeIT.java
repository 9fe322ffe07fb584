package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A deployment with a network volume leaves a standard member.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class PlacementChangeIT {
    @TempDir
    Path temp;

    @Test
    void deploy_waits_for_the_move_and_the_leader_then_refuses_the_writes_of_the_former_node() throws Exception {
        try (var network = new ContainerNetwork(temp, 2)) {
            NodeProcess founder = network.nodes.getFirst();
            NodeProcess member = network.nodes.get(1);
            network.push("busybox");
            TestNetwork.direct(founder, "ipfs");
            for (NodeProcess node : network.nodes) {
                TestNetwork.awaitActive(node, "ipfs");
            }
            founder.send("network", "label", "node1", "site=b").ok();
            founder.send("network", "label", "founder", "site=a").ok();
            Path file = Files.writeString(temp.resolve("nv.json"), """
                    {"name": "nv", "image": "busybox", "command": ["sleep", "1000000"], "stopSeconds": 1,
                     "placement": {"labels": {"site": "b"}},
                     "volumes": [{"kind": "network", "source": "data", "target": "/data"}]}""");
            network.container("deploy", "--file", file.toString()).ok();
            network.container("exec", "nv", "--", "sh", "-c", "echo kept >/data/file")
                    .ok();
            assertThat(write(member, "put containers/volumes/nv_other ('1' getBytes)"))
                    .isEmpty();

            network.container("deploy", "nv", "--labels", "site=a").ok();

            assertThat(network.holders("nv")).containsExactly(0);
            assertThat(network.container("exec", "nv", "--", "cat", "/data/file")
                            .ok()
                            .out())
                    .contains("kept");
            for (String key : List.of("volumes/nv_data", "volumes/nv_other", "jobs/nv/1", "replicated/nv_data")) {
                assertThat(write(member, "put containers/%s ('1' getBytes)".formatted(key)))
                        .contains("the nodes that the deployment nv selects");
            }
            assertThat(write(member, "delete containers/volumes/nv_data")).contains("records of workloads");
            founder.send("spore", "put", "containers/snapshots/nv_data/one", "1")
                    .ok();
            assertThat(write(member, "delete containers/snapshots/nv_data/one")).contains("the node that took");
        }
    }

    /// Calls the service as a component does, without the checks of the `spore` commands.
    ///
    /// @return the error; empty if there is none
    private static String write(NodeProcess node, String call) throws IOException {
        return node.send("eval", "(service (servicereference network.mycelium.spores.Coordination)) " + call)
                .err();
    }
}
