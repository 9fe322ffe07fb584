package network.mycelium.itests;

import static network.mycelium.itests.FederatedNetworks.awaitBridges;
import static network.mycelium.itests.FederatedNetworks.deploy;
import static network.mycelium.itests.FederatedNetworks.imported;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.itests.FederatedNetworks.Member;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two networks of two real nodes each, with containers.
@Tag("federation")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FederationIT {
    /// Echoes on TCP port 7, and serves a page on port 80.
    private static final String SERVER = "echo %s >/tmp/index.html; httpd -h /tmp; exec nc -ll -p 7 -e cat";

    private static final String PORTS = "'ports':[7,80,{'port':53,'target':7001,'protocol':'udp'}]";
    private static final String NAME = "shop.default.svc.acme.internal";

    @TempDir
    Path temp;

    private FederatedNetworks networks;
    private Member client;

    @Test
    void an_import_serves_containers_and_hosts_through_failures_until_it_is_revoked() throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        try (var both = new FederatedNetworks(temp)) {
            networks = both;
            client = both.bobSecond;
            String exported = deploy(
                    both.acme,
                    "shop",
                    "founder",
                    SERVER.formatted("acme"),
                    PORTS + ",'access':{'namespaces':['default'],'networks':['bob']}");
            deploy(
                    both.acme,
                    "vault",
                    "founder",
                    "exec nc -ll -p 7 -e cat",
                    "'ports':[7],'access':{'networks':['eve']}");
            assertThat(deploy(both.bob, "shop", "second", SERVER.formatted("bob"), PORTS))
                    .as("the address ranges overlap")
                    .isEqualTo(exported);
            both.agree("--export", "service/shop", "--export", "service/vault");

            String address = imported(client, "shop");
            usesTheImport(address);
            survivesUnloadingAndKeepsItsKey(address);
            failsOver(address);
            losesTheImport(address);
        }
    }

    /// Runs a command in bob's container.
    private String inside(String script) throws IOException {
        return networks.bob.ok("container", "exec", "shop", "--", "sh", "-c", script);
    }

    private static Socket echoing(Member from, String address) throws IOException {
        Socket socket = from.connect(address, 7);
        socket.getOutputStream().write('x');
        assertThat(socket.getInputStream().read()).isEqualTo('x');
        return socket;
    }

    private void usesTheImport(String address) throws IOException {
        assertThat(imported(networks.bob, "shop")).isEqualTo(address);
        assertThat(rows(client.node(), "federation", "services")).hasSize(1);
        echoing(networks.bob, address).close();
        echoing(client, address).close();
        assertThat(inside("wget -qO- http://%s; wget -qO- http://shop".formatted(NAME)))
                .isEqualTo("acme\nbob");
        try (var _ = new UdpEcho(networks.acme.host(), "shop")) {
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(UdpEcho.ask(client.host(), "shop", address + ":53"))
                            .contains("ECHO"));
        }
        assertThat(networks.acme.ok("node", "metrics")).contains("mycelium_federation_bytes_total");
        assertThat(networks.acme.node().send("node", "health").out()).contains("agreements: 1, connected: 1");
    }

    private void survivesUnloadingAndKeepsItsKey(String address) throws IOException {
        Member bridge = networks.acme;
        String before = bridge.ok("federation", "status");
        try (Socket open = echoing(client, address)) {
            bridge.ok("network", "undirect", "federation");
            assertThatThrownBy(() -> open.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        await().untilAsserted(() -> assertThat(bridge.ok("component", "list")).doesNotContain("federation"));
        TestNetwork.direct(bridge.node(), "federation");
        TestNetwork.awaitActive(bridge.node(), "federation");
        TestNetwork.awaitActive(networks.acmeSecond.node(), "federation");
        awaitBridges(bridge, "founder");
        assertThat(bridge.ok("federation", "status")).isEqualTo(before);
        echoing(client, imported(client, "shop")).close();
    }

    /// Each network gets a second bridge. One of acme's freezes, and then the other loses its role.
    private void failsOver(String address) throws Exception {
        networks.bob.ok("network", "promote", "second", "bridge");
        networks.bob.ok("federation", "update", "acme");
        networks.acme.ok("network", "promote", "second", "bridge");
        networks.acme.ok("federation", "update", "bob");
        awaitBridges(client, "founder", "second");
        awaitBridges(networks.acme, "founder", "second");

        networks.freezeSecondBridge(() -> echoing(client, address));
        try {
            echoing(client, address).close();
        } finally {
            networks.acmeSecond.node().resume();
        }
        TestNetwork.awaitAlive(networks.acme.node(), "second");
        networks.acme.ok("network", "demote", "founder", "bridge");
        awaitBridges(networks.acme, "second");
        echoing(client, imported(client, "shop")).close();
        assertThat(networks.acmeSecond.ok("node", "metrics")).contains("mycelium_federation_streams_total");
    }

    /// The operator's node is no longer a bridge, so the revocation has to travel.
    private void losesTheImport(String address) throws IOException {
        try (Socket open = echoing(client, address)) {
            networks.acme.ok("federation", "revoke", "bob");
            assertThatThrownBy(() -> open.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        await().untilAsserted(() -> assertThat(inside("nslookup -type=a %s || true".formatted(NAME)))
                .contains("NXDOMAIN"));
        assertThat(inside("wget -qO- http://shop")).isEqualTo("bob");
        assertThat(networks.acme.ok("network", "audit"))
                .contains("federation-offer", "federation-confirm", "federation-revoke");
    }
}
