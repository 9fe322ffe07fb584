package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The directory of services on real nodes.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class ServiceSporeIT {

    @TempDir
    Path temp;

    private static Path api(String jar) {
        return ForeignPeers.checkout().resolve(jar);
    }

    /// Registers a service that answers its node's name, as a capability's author would.
    private static TestBundle almanac() {
        return TestBundle.named("test.almanac", "1.0.0")
                .component("almanac")
                .compiledWith(api("spores/api/target/spores.api-0.1.0.jar"))
                .compiledWith(api("bundles/core/libp2p/api/target/libp2p.api-0.1.0.jar"))
                .add("Import-Package", "network.mycelium.spores.service;version=\"[1,2)\"")
                .activator("""
                        var directory = context.getService(
                                context.getServiceReference(network.mycelium.spores.service.Directory.class));
                        directory.register(new network.mycelium.spores.service.Service(
                                "almanac", "/almanac/1.0.0", java.util.Map.of("year", "2026")));
                        """, "");
    }

    /// Who serves, as a node sees it.
    private static List<String> serving(NodeProcess seer) throws IOException {
        NodeProcess.Answer answer = seer.send("spore", "services", "almanac", "--json");
        return answer.exit() != 0
                ? List.of()
                : rows(seer, "spore", "services", "almanac").stream()
                        .filter(row -> row.getBoolean("heard"))
                        .map(row -> row.getString("node"))
                        .sorted()
                        .toList();
    }

    @Test
    void a_service_is_found_by_all_nodes_and_skipped_after_its_node_was_killed() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(3);
            NodeProcess founder = all.getFirst();
            direct(founder, "spores");
            for (NodeProcess node : all) {
                await().atMost(SOON).until(() -> node.send("spore", "services").exit() == 0);
            }
            network.publish(founder, almanac());
            for (NodeProcess node : all.subList(1, 3)) {
                TestNetwork.awaitOffered(node, "almanac");
                node.send("component", "load", "almanac").ok();
            }
            for (NodeProcess node : all) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(serving(node)).containsExactly("node1", "node2"));
            }
            await().atMost(SOON).untilAsserted(() -> {
                JSONObject said = rows(founder, "spore", "why", "almanac").getFirst();
                assertThat(said.getString("spore")).isEqualTo("service");
                assertThat(said.getString("says")).contains("/almanac/1.0.0 on node1 (passing)");
            });

            Files.createSymbolicLink(
                    Files.createDirectories(temp.resolve("home/.mycelium")).resolve("node"), founder.home);
            var page = new DocumentedNodes(temp);
            for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/services.md"))) {
                assertThat(page.run(block)).isEmpty();
            }

            all.get(1).kill();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(serving(founder)).containsExactly("node2"));

            all.get(2).send("component", "unload", "almanac").ok();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(serving(founder)).isEmpty());
        }
    }
}
