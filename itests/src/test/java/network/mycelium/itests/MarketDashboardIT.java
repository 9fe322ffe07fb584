package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard sections of `market` and `mesh` in a browser.
@Tag("market")
class MarketDashboardIT {
    @TempDir
    Path temp;

    @Test
    void it_shows_the_map_an_offer_and_a_grant() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        try (var network = new TestNetwork(temp);
                var browser = new Browser(temp.resolve("browser"))) {
            List<NodeProcess> all = network.network(2);
            NodeProcess user = all.getFirst();
            for (NodeProcess node : all) {
                node.send("component", "load", "market").ok();
                node.send("component", "load", "mesh").ok();
            }
            all.getLast()
                    .send("market", "share", "--cpus", "1", "--memory", "512")
                    .ok();
            await().untilAsserted(
                            () -> assertThat(rows(user, "market", "offers")).hasSize(1));
            user.send("market", "request", "--memory", "128", "--wait").ok();
            await().untilAsserted(
                            () -> assertThat(rows(user, "topology", "links")).hasSize(1));

            browser.open(HttpAccess.open(user, "dashboard", "read-only").dashboard());
            browser.awaitValue("document.querySelectorAll('#mesh .graph .node').length", 2);
            browser.awaitText("Weakest term", "512 MiB", "384 MiB", "granted");
        }
    }
}
