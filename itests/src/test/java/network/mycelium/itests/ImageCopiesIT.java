package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A deployed image outlives the node that imported it.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ImageCopiesIT {
    /// Its registry is the founder's own, which has no such image.
    private static final String TOOL = "127.0.0.1:%d/tool".formatted(ContainerNetwork.REGISTRY);

    @TempDir
    Path temp;

    @Test
    void an_imported_image_starts_elsewhere_after_its_only_node_died() throws Exception {
        try (var network = new ContainerNetwork(temp, 3, new TestNetwork(temp).withShortTimeouts())) {
            NodeProcess founder = network.nodes.getFirst();
            NodeProcess member = network.nodes.get(1);
            founder.send("component", "load", "containers").ok();
            network.container("import", ContainerNetwork.image("busybox"), TOOL).ok();
            Path file = Files.writeString(temp.resolve("tool.json"), """
                    {"name": "tool", "image": "%s", "command": ["sleep", "1000000"],
                     "placement": {"prefer": [{"members": "%s", "weight": 100}]}}
                    """.formatted(TOOL, TestNetwork.peer(founder)));
            var deployed = new JSONObject(network.container("deploy", "--file", file.toString(), "--json")
                    .ok()
                    .out());
            assertThat(deployed.getJSONArray("warnings")).isEmpty();
            assertThat(network.holders("tool")).containsExactly(0);

            // The network has loaded the component on the member. An import holds it, and decides no tag for others.
            TestNetwork.awaitActive(member, "containers");
            assertThat(holders(member)).doesNotContain("operator");
            member.send("container", "import", otherImage().toString(), TOOL + ":planted")
                    .ok();
            assertThat(holders(member)).contains("operator");
            assertThat(network.container("pull", TOOL + ":planted").err()).contains("has no such tag");

            network.cutPower(0);
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(rows(member, "container", "services", "tool"))
                            .anyMatch(replica -> !replica.getString("node").equals("founder")
                                    && replica.getString("serving").equals("yes")));
            // The copies came over the blob protocol, and not the way of earlier releases.
            for (NodeProcess survivor : network.nodes.subList(1, 3)) {
                assertThat(survivor.home.resolve("log/node.0.log"))
                        .content()
                        .doesNotContain("is streamed from one member");
            }
        }
    }

    private Path otherImage() throws IOException {
        byte[] layer = new TarMaker().file("a", "x").bytes();
        var layout = new LayoutMaker(temp.resolve("other"));
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        return layout.of(layout.image(architecture, layer, LayoutMaker.digest(layer)));
    }

    private static String holders(NodeProcess node) throws IOException {
        return rows(node, "component", "list").stream()
                .filter(row -> row.getString("name").equals("containers"))
                .findFirst()
                .orElseThrow()
                .get("holders")
                .toString();
    }
}
