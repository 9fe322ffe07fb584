package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life cycle of the component `nat` on one LAN, where no node loads it by itself.
@Tag("reach")
class NatComponentIT {
    @TempDir
    Path temp;

    @Test
    void it_is_absent_until_it_is_directed_is_updated_and_leaves_nothing() throws Exception {
        try (var network = new TestNetwork(temp).set("network.mycelium.component", "linger.millis = 0")) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            String protocols = founder.send("p2p", "protocols").ok().out();
            for (NodeProcess node : all) {
                assertThat(rows(node, "component", "history", "nat")).isEmpty();
            }

            TestNetwork.direct(founder, "nat");
            all.forEach(node -> TestNetwork.awaitActive(node, "nat"));
            awaitRelay(founder);
            assertThat(rows(founder, "p2p", "reach"))
                    .extracting(row -> row.getString("member") + " " + row.getString("reach"))
                    .containsExactly("node1 direct");
            assertThat(founder.send("node", "health").out()).containsPattern("nat .*reachable");
            assertThat(founder.metric("mycelium_nat_reachable")).isEqualTo(1);
            HttpAccess http = HttpAccess.open(founder, "dashboard", "read-only");
            assertThat(http.get("/api/v1/p2p/reach?no-dial=true").body()).contains("node1");
            if (Browser.program().isPresent()) {
                try (var browser = new Browser(temp.resolve("browser"))) {
                    browser.open(http.dashboard());
                    browser.awaitText("Routers and relays", "dialled");
                }
            }
            founder.send("component", "unload", "dashboard").ok();

            network.publish(founder, BuiltComponents.withVersion("libp2p.nat", "0.1.1", temp));
            TestNetwork.direct(founder, "nat@0.1.1");
            for (NodeProcess node : all) {
                await().untilAsserted(() -> assertThat(rows(node, "component", "list"))
                        .filteredOn(row -> row.getString("name").equals("nat"))
                        .extracting(row -> row.getString("version") + " " + row.getString("state"))
                        .containsExactly("0.1.1 ACTIVE"));
            }
            awaitRelay(founder);

            founder.send("network", "undirect", "nat").ok();
            for (NodeProcess node : all) {
                JvmContent.awaitGone(node, "mycelium.nat");
            }
            assertThat(founder.send("p2p", "protocols").ok().out()).isEqualTo(protocols);
        }
    }

    private static void awaitRelay(NodeProcess node) {
        await().until(() ->
                new JSONObject(node.send("p2p", "nat", "--json").ok().out()).getBoolean("is relay"));
    }
}
