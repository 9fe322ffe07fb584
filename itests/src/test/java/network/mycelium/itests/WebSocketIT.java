package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.bench.libp2p.PeerProcess;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestCertificate;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.Router;
import network.mycelium.testkit.hosts.RouterLab;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The component `websocket` on real nodes, with nginx, dnsmasq, go-libp2p and js-libp2p.
@Tag("reach")
class WebSocketIT {
    private static final String PID = "network.mycelium.libp2p.websocket";
    private static final String LIBP2P = "network.mycelium.libp2p";
    private static final String NGINX = """
            daemon off;
            master_process off;
            pid %1$s/nginx.pid;
            events {}
            http {
              access_log off;
              client_body_temp_path %1$s; proxy_temp_path %1$s; fastcgi_temp_path %1$s;
              uwsgi_temp_path %1$s; scgi_temp_path %1$s;
              server { listen 443 ssl default_server; ssl_reject_handshake on; }
              server {
                listen 443 ssl;
                server_name node.test;
                ssl_certificate %2$s;
                ssl_certificate_key %3$s;
                %4$s
              }
            }
            """;

    @TempDir
    Path temp;

    private static JSONObject status(NodeProcess node) throws IOException {
        return new JSONObject(node.send("websocket", "status", "--json").ok().out());
    }

    private static String listening(NodeProcess node) {
        return await().until(() -> status(node).getJSONArray("listening"), all -> !all.isEmpty())
                .getString(0);
    }

    private static List<String> addressesOfPeers(NodeProcess node) throws IOException {
        return rows(node, "p2p", "peers").stream()
                .map(row -> row.getString("address"))
                .toList();
    }

    private Process start(Host host, String... words) throws IOException {
        List<String> command = new ArrayList<>(host.prefix());
        command.addAll(List.of(words));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Files.createTempFile(temp, "server", ".log").toFile())
                .start();
    }

    /// With the `location` block of the component's page.
    private Process startNginx(Host host, TestCertificate certificate) throws Exception {
        Process script = new ProcessBuilder(
                        ForeignPeers.checkout().resolve("scripts/nginx").toString())
                .start();
        String program = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assumeTrue(script.waitFor() == 0, "nginx is missing");
        String page = Files.readString(ForeignPeers.checkout().resolve("bundles/core/libp2p/websocket/README.md"));
        String location = page.replaceAll("(?s).*```nginx\n(.*?)```.*", "$1");
        Path settings = Files.writeString(
                temp.resolve("nginx.conf"),
                NGINX.formatted(temp, certificate.certificate(), certificate.key(), location));
        Process nginx = start(host, program, "-e", "stderr", "-c", settings.toString());
        await().until(() -> host.run("ss", "-Hltn").contains(":443"));
        return nginx;
    }

    /// `node.test` has two addresses, and only the second one has a server.
    private void startDns(Host server, Host unused, Host client) throws IOException {
        start(
                server,
                "/usr/sbin/dnsmasq",
                "--no-daemon",
                "--conf-file=/dev/null",
                "--no-resolv",
                "--no-hosts",
                "--no-round-robin",
                "--local=/test/",
                "--host-record=node.test," + unused.address(),
                "--host-record=node.test," + server.address(),
                "--txt-record=_dnsaddr.network.test,dnsaddr=/dnsaddr/site.test",
                "--txt-record=_dnsaddr.site.test,dnsaddr=/dns4/node.test/tcp/443/tls/ws");
        await().until(() -> server.run("ss", "-Hlun").contains(":53"));
        Path resolver = Files.writeString(temp.resolve("resolv.conf"), "nameserver " + server.address() + "\n");
        client.run("mount", "--bind", resolver.toString(), "/etc/resolv.conf");
    }

    @Test
    void a_node_behind_a_router_joins_by_dnsaddr_through_nginx_and_returns_after_its_restart() throws Exception {
        Optional<String> missing = RouterLab.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/dnsmasq")), "dnsmasq is missing");
        TestCertificate certificate = TestCertificate.create(temp, "node.test");
        try (var lab = new RouterLab(temp);
                var network = new TestNetwork(temp)
                        .set(LIBP2P, "listen = /ip4/127.0.0.1/tcp/0")
                        .set(PID, "ca.file = " + certificate.certificate())) {
            Host server = lab.publicHost();
            Router router = lab.router(Nat.SYMMETRIC);
            Host home = router.host();
            startDns(server, lab.publicHost(), home);
            Process nginx = startNginx(server, certificate);
            List<NodeProcess> all = TestNetwork.boot(
                    List.of(() -> network.node("founder", server.prefix()), () -> network.node("home", home.prefix())));
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();
            network.init(founder);
            founder.send("component", "load", "websocket").ok();
            founder.send("node", "config", PID, "listen=/ip4/127.0.0.1/tcp/4002/ws")
                    .ok();
            founder.send("node", "config", LIBP2P, "announce=/dnsaddr/network.test")
                    .ok();
            listening(founder);
            await().until(() -> founder.send("p2p", "addresses").ok().out().contains("/dnsaddr/"));

            String ticket = founder.send("network", "invite").ok().out().strip();
            assertThat(member.send("network", "join", ticket).err()).contains("require the component websocket");
            member.send("component", "load", "websocket").ok();
            network.join(founder, member, "home");
            assertThat(addressesOfPeers(member)).containsOnly("/ip4/" + server.address() + "/tcp/443/tls/ws");
            assertThat(addressesOfPeers(founder))
                    .allMatch(seen -> seen.startsWith("/ip4/" + router.publicAddress() + "/"));

            nginx.destroyForcibly().waitFor();
            await().until(() -> status(founder).getInt("inbound") == 0);
            startNginx(server, certificate);
            await().until(() -> status(founder).getInt("inbound") > 0);

            member.kill();
            NodeProcess again = network.node("home", home.prefix());
            // Each update arrives over the connection that it ends. The nodes have loaded nat by themselves.
            for (String component : List.of("websocket", "nat")) {
                update(network, List.of(founder, again), component);
            }
            await().until(() -> again.metric("mycelium_websocket_connections") > 0);
        }
    }

    /// A directive updates only what it holds, so the running version is directed first.
    private void update(TestNetwork network, List<NodeProcess> nodes, String component) throws Exception {
        NodeProcess founder = nodes.getFirst();
        TestNetwork.direct(founder, component + "@0.1.0");
        for (NodeProcess node : nodes) {
            await().until(() -> rows(node, "component", "list").stream()
                    .anyMatch(row -> row.getString("name").equals(component)
                            && row.toString().contains("network directive")));
        }
        network.publish(founder, BuiltComponents.withVersion("libp2p." + component, "0.1.1", temp));
        TestNetwork.direct(founder, component + "@0.1.1");
        nodes.forEach(node -> BuiltComponents.awaitActive(node, component, "0.1.1"));
    }

    @Test
    void it_is_directed_used_updated_and_leaves_nothing() throws Exception {
        try (var network = new TestNetwork(temp)
                .set("network.mycelium.component", "linger.millis = 0")
                .set(PID, "listen = /ip4/127.0.0.1/tcp/0/ws")) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();
            TestNetwork.direct(founder, "websocket");
            all.forEach(node -> TestNetwork.awaitActive(node, "websocket"));
            assertThat(member.send("node", "health").ok().out()).contains("websocket");

            network.publish(founder, BuiltComponents.withVersion("libp2p.websocket", "0.1.1", temp));
            TestNetwork.direct(founder, "websocket@0.1.1");
            all.forEach(node -> BuiltComponents.awaitActive(node, "websocket", "0.1.1"));

            int port = Integer.parseInt(listening(member).split("/")[4]);
            try (var browser = new Socket("127.0.0.1", port)) {
                browser.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                assertThat(browser.getInputStream())
                        .asString(StandardCharsets.UTF_8)
                        .contains("only WebSocket");
            }
            assertThat(member.metric("mycelium_websocket_failures_total")).isEqualTo(1);

            founder.send("network", "undirect", "websocket").ok();
            all.forEach(node -> JvmContent.awaitGone(node, "libp2p.websocket"));
            assertThat(member.send("p2p", "addresses").ok().out()).doesNotContain("/ws");
            assertThatThrownBy(() -> new Socket("127.0.0.1", port).close()).isInstanceOf(ConnectException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"go", "js"})
    void another_implementation_dials_and_is_dialled(String implementation) throws Exception {
        var options = new JSONObject().put("listen", List.of("/ip4/127.0.0.1/tcp/0/ws"));
        try (PeerProcess peer = implementation.equals("go")
                        ? ForeignPeers.go(List.of(), options)
                        : ForeignPeers.js(List.of(), options);
                var network =
                        new TestNetwork(temp).set(LIBP2P, "perf = true").set(PID, "listen = /ip4/127.0.0.1/tcp/0/ws")) {
            NodeProcess node = network.node("node");
            String id = TestNetwork.peer(node);
            node.send("component", "load", "websocket").ok();

            peer.ask("connect", "address", listening(node) + "/p2p/" + id);
            assertTransfers(peer, id);
            assertThat(status(node).getInt("inbound")).isEqualTo(1);
            node.send("p2p", "disconnect", peer.id()).ok();
            await().until(() -> peer.ask("connections").toString().equals("[]"));

            node.send("p2p", "connect", peer.address()).ok();
            node.send("p2p", "ping", peer.id()).ok();
            assertTransfers(peer, id);
            assertThat(status(node).getInt("outbound")).isEqualTo(1);
        }
    }

    private static void assertTransfers(PeerProcess peer, String node) throws IOException {
        JSONObject result = peer.askObject("perf", "peer", node, "up", 10 << 20, "down", 5 << 20);
        assertThat(result.getLong("came")).isEqualTo(5 << 20);
    }
}
