package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Miniupnpd;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.Router;
import network.mycelium.testkit.hosts.RouterLab;
import org.json.JSONObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The component `portmap` on real nodes, behind routers that run miniupnpd.
@Tag("reach")
class PortmapIT {
    private static final String PID = "network.mycelium.libp2p.portmap";

    @TempDir
    Path temp;

    @BeforeEach
    void requireLab() {
        Optional<String> missing = Miniupnpd.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    }

    private static JSONObject status(NodeProcess node) throws IOException {
        return new JSONObject(node.send("portmap", "status", "--json").ok().out());
    }

    private static void awaitAnnounced(NodeProcess node, Router router, String protocol) {
        await().untilAsserted(() -> assertThat(status(node).toMap())
                .containsEntry("state", "announced")
                .containsEntry("protocol", protocol)
                .extractingByKey("external")
                .asString()
                .startsWith("/ip4/" + router.publicAddress() + "/tcp/"));
    }

    @Test
    void two_homes_form_a_network_without_a_public_node_and_survive_a_router_reboot() throws Exception {
        try (var lab = new RouterLab(temp);
                var network = new TestNetwork(temp)
                        .set("network.mycelium.component", "linger.millis = 0")
                        .set(PID, "renew.seconds = 2")) {
            Router left = lab.router(Nat.SYMMETRIC);
            Router right = lab.router(Nat.SYMMETRIC);
            Miniupnpd.start(left, temp, false);
            Miniupnpd.start(right, temp, true);
            Host one = left.host();
            Host other = right.host();
            List<NodeProcess> all = TestNetwork.boot(
                    List.of(() -> network.node("founder", one.prefix()), () -> network.node("member", other.prefix())));
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();
            network.init(founder);
            TestNetwork.direct(founder, "portmap");
            awaitAnnounced(founder, left, "pcp");

            network.join(founder, member, "member");
            TestNetwork.awaitActive(member, "portmap");
            // The member dialled out, so only a dial-back confirms its mapping.
            awaitAnnounced(member, right, "upnp");
            assertThat(member.metric("mycelium_portmap_mapped")).isEqualTo(1);

            left.reboot();
            await().until(() -> founder.send("node", "health").err().contains("the renewal failed"));
            Miniupnpd.start(left, temp, false);
            await().until(() -> Miniupnpd.mappings(left) == 1);
            member.send("p2p", "check", status(founder).getString("external")).ok();

            network.publish(founder, BuiltComponents.withVersion("libp2p.portmap", "0.1.1", temp));
            TestNetwork.direct(founder, "portmap@0.1.1");
            all.forEach(node -> BuiltComponents.awaitActive(node, "portmap", "0.1.1"));
            awaitAnnounced(member, right, "upnp");
            founder.send("p2p", "check", status(member).getString("external")).ok();

            founder.send("network", "undirect", "portmap").ok();
            all.forEach(node -> JvmContent.awaitGone(node, "libp2p.portmap"));
            assertThat(List.of(Miniupnpd.mappings(left), Miniupnpd.mappings(right)))
                    .containsOnly(0L);
        }
    }

    @Test
    void a_node_reports_a_router_without_mapping_resumes_after_a_crash_and_unmaps_when_it_stops() throws Exception {
        try (var lab = new RouterLab(temp);
                var network = new TestNetwork(temp).set(PID, "renew.seconds = 2")) {
            Router router = lab.router(Nat.PORT_RESTRICTED);
            Host home = router.host();
            NodeProcess node = network.node("node", home.prefix());
            node.send("component", "load", "portmap").ok();
            await().untilAsserted(() -> assertThat(status(node).getString("detail"))
                    .isEqualTo("pcp: not offered; nat-pmp: not offered; upnp: no response"));
            assertThat(node.send("node", "health").ok().out()).containsPattern("portmap .*unavailable");

            Miniupnpd.start(router, temp, false);
            await().until(() -> status(node).getString("state").equals("announced"));
            node.kill();
            NodeProcess again = network.node("node", home.prefix());
            awaitAnnounced(again, router, "pcp");
            assertThat(Miniupnpd.mappings(router)).isEqualTo(1);

            String before = router.publicAddress();
            router.changeAddress();
            awaitAnnounced(again, router, "pcp");
            assertThat(again.send("p2p", "addresses").ok().out()).doesNotContain("/" + before + "/");

            again.terminate();
            assertThat(Miniupnpd.mappings(router)).isZero();
        }
    }
}
