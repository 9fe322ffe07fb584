package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The component on nodes that have nothing but the core.
@Tag("federation")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FederationComponentIT {
    private static final String PID = "network.mycelium.federation";

    @TempDir
    Path temp;

    private static JSONObject json(NodeProcess node, String... words) throws IOException {
        return new JSONObject(node.send(words).ok().out());
    }

    private static void awaitState(NodeProcess node, String state) {
        await().untilAsserted(() -> assertThat(rows(node, "federation", "list"))
                .extracting(row -> row.getString("state"))
                .containsExactly(state));
    }

    @Test
    void it_is_directed_connects_two_networks_is_updated_and_leaves_nothing() throws Exception {
        try (var network = new TestNetwork(temp)
                .set("network.mycelium.component", "linger.millis = 0")
                .set(PID, "listen = /ip4/127.0.0.1/tcp/0")) {
            List<NodeProcess> both = network.nodes("acme", "bob");
            NodeProcess acme = both.getFirst();
            NodeProcess bob = both.getLast();
            bob.send("node", "config", PID, "dial.only=true").ok();
            for (NodeProcess node : both) {
                node.send("network", "init", node.home.getFileName().toString(), "--no-recovery")
                        .ok();
                TestNetwork.direct(node, "federation");
                TestNetwork.awaitActive(node, "federation");
                node.send("network", "promote", "founder", "bridge").ok();
            }
            String offer = json(acme, "federation", "offer", "--json").getString("offer");
            String answer = json(bob, "federation", "accept", offer, "--as", "acme", "--json")
                    .getString("answer");
            acme.send("federation", "confirm", answer, "--as", "bob").ok();
            awaitState(bob, "connected");
            String address = json(acme, "federation", "status", "--json")
                    .getJSONArray("bridge")
                    .getString(0);
            assertThat(bob.send("federation", "discover", address).err()).contains("is not permissive");
            assertThat(rows(acme, "p2p", "peers")).as("the members' host").isEmpty();
            showsOnTheDashboard(acme);

            network.publish(acme, BuiltComponents.withVersion("federation", "0.1.1", temp));
            TestNetwork.direct(acme, "federation@0.1.1");
            await().untilAsserted(() -> assertThat(rows(acme, "component", "list"))
                    .filteredOn(row -> row.getString("name").equals("federation"))
                    .extracting(row -> row.getString("version") + " " + row.getString("state"))
                    .containsExactly("0.1.1 ACTIVE"));
            awaitState(acme, "connected");

            acme.send("network", "undirect", "federation").ok();
            JvmContent.awaitGone(acme, "mycelium.federation");
            awaitState(bob, "disconnected");
            int port = Integer.parseInt(address.split("/")[4]);
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    private void showsOnTheDashboard(NodeProcess node) throws Exception {
        var reader = HttpAccess.open(node, "dashboard", "read-only");
        assertThat(reader.get("/api/v1/federation/show?word=bob").body()).contains("\"partnerLevel\"");
        assertThat(reader.post("/api/v1/federation/revoke", new JSONObject().put("words", List.of("bob")))
                        .statusCode())
                .isEqualTo(403);
        if (Browser.program().isPresent()) {
            try (var browser = new Browser(temp.resolve("browser"))) {
                browser.open(reader.dashboard());
                browser.awaitText("Federation", "service-access", "No network exports a service to this one.");
            }
        }
    }
}
