package network.mycelium.libp2p.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.provider.SeparateHosts;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.testkit.TestCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real hosts on loopback.
class WebSocketTransportTest {
    private static final String WS = "/ip4/127.0.0.1/tcp/0/ws";
    private static final String WSS = "/ip4/127.0.0.1/tcp/0/tls/sni/node.test/ws";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final SeparateHosts hosts = new SeparateHosts();
    private final List<WebSocketTransport> transports = new ArrayList<>();
    private final Map<String, List<String>> zone = new HashMap<>();

    @TempDir
    Path temp;

    private record Peer(Host host, WebSocketTransport transport) {
        Multiaddr address() {
            return host.addresses().getFirst().of(host.id());
        }

        int port() {
            return Integer.parseInt(address().value(Protocol.TCP).orElseThrow());
        }

        List<String> problems() {
            return transport.problems().stream().map(Problem::problem).toList();
        }
    }

    private Peer peer(WebSocketSettings settings) {
        SeparateHost host = hosts.createTemporary(new HostFactory.Limits(64, 32, 2, 256, 64, 16 << 20));
        var transport = new WebSocketTransport(settings, name -> zone.getOrDefault(name, List.of()), new Metrics());
        transports.add(transport);
        host.host().addTransport(transport);
        transport.listen(host.host(), host.addresses());
        return new Peer(host.host(), transport);
    }

    private Peer plain(List<String> proxies, String... listen) {
        return peer(
                new WebSocketSettings(List.of(listen), proxies, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    private Peer secure(TestCertificate files) {
        return peer(new WebSocketSettings(
                List.of(WSS), List.of(), Optional.of(files.certificate()), Optional.of(files.key()), Optional.empty()));
    }

    private Peer trusting(Path authority) {
        return peer(new WebSocketSettings(
                List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.of(authority)));
    }

    @AfterEach
    void stop() throws Exception {
        for (WebSocketTransport transport : transports) {
            transport.stop();
        }
        hosts.close();
    }

    private static void assertEchoes(Peer client, Peer server, Multiaddr address) throws IOException {
        server.host.handle(
                "/echo/1", stream -> stream.output().write(stream.input().readAllBytes()));
        byte[] data = new byte[1 << 20];
        new Random(1).nextBytes(data);
        try (Stream stream = client.host.connect(address).open("/echo/1")) {
            stream.output().write(data);
            stream.closeWrite();
            assertThat(stream.input().readAllBytes()).isEqualTo(data);
        }
    }

    @Test
    void a_peer_is_found_by_dnsaddr_and_a_name_and_exchanges_data() throws Exception {
        Peer server = plain(List.of(), WS);
        Multiaddr named = Multiaddr.parse("/dns/localhost/tcp/%d/ws".formatted(server.port()));
        zone.put("_dnsaddr.node.test", List.of("dnsaddr=" + named.of(server.host.id())));
        assertEchoes(
                plain(List.of()), server, Multiaddr.parse("/dnsaddr/node.test").of(server.host.id()));
        assertThat(server.host.connections().getFirst().remote().toString()).matches("/ip4/127.0.0.1/tcp/\\d+/ws");

        server.transport.stop();
        assertThat(server.host.addresses()).isEmpty();
    }

    @Test
    @Tag("slow")
    void tls_requires_a_trusted_certificate_for_the_name() throws Exception {
        TestCertificate files = TestCertificate.create(temp, "node.test");
        Peer server = secure(files);
        assertThatThrownBy(() -> plain(List.of()).host.connect(server.address()))
                .hasMessageContaining("set ca.file");
        Peer client = trusting(files.certificate());
        Multiaddr otherName = Multiaddr.parse(server.address().toString().replace("node.test", "other.test"));
        assertThatThrownBy(() -> client.host.connect(otherName)).hasMessageContaining("TLS with other.test failed");
        assertEchoes(client, server, server.address());
    }

    @Test
    @Tag("slow")
    void a_renewed_certificate_applies_and_an_invalid_one_does_not() throws Exception {
        TestCertificate files = TestCertificate.create(temp, "node.test");
        Peer server = secure(files);
        assertThat(server.transport.certificateExpiry()).isPresent();
        TestCertificate.create(temp, "node.test");
        Path authority = Files.writeString(
                temp.resolve("saved by an editor"),
                Files.readString(files.certificate()).replace("\n", "\r\n"),
                StandardCharsets.UTF_16);
        trusting(authority).host.connect(server.address()).close();

        Files.writeString(files.key(), "half written");
        assertThat(server.problems()).singleElement().asString().contains("no private key");
        assertThat(trusting(authority).host.connect(server.address()).isOpen()).isTrue();
    }

    @Test
    void invalid_settings_are_reported_and_the_valid_address_works() throws Exception {
        String used = plain(List.of(), WS).address().withoutPeer().toString();
        Peer server = plain(List.of("proxy.test"), "nonsense", "/ip4/127.0.0.1/tcp/0", WSS, used, WS);
        assertThat(server.problems())
                .zipSatisfy(
                        List.of(
                                "invalid proxy",
                                "does not begin with /",
                                "expected HOST",
                                "certificate.file",
                                "in use"),
                        (problem, expected) -> assertThat(problem).contains(expected));
        assertThat(plain(List.of()).host.connect(server.address()).isOpen()).isTrue();
        assertThat(trusting(temp.resolve("absent")).problems())
                .singleElement()
                .asString()
                .contains("absent");
        assertThat(secure(new TestCertificate(temp.resolve("a"), temp.resolve("b")))
                        .problems())
                .singleElement()
                .asString()
                .contains("a does not exist");
    }

    @Test
    void idle_sockets_count_against_the_limit_of_their_address_and_give_way() throws Exception {
        Peer server = plain(List.of(), WS);
        try (var first = new Socket("127.0.0.1", server.port());
                var second = new Socket("127.0.0.1", server.port())) {
            assertThat(plain(List.of()).host.connect(server.address()).isOpen()).isTrue();
            assertThat(first.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void only_a_trusted_proxy_names_the_client() throws Exception {
        for (boolean trusted : List.of(true, false)) {
            var accepted = new CompletableFuture<ByteStream>();
            InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
            try (var listener = new WebSocketListener(
                            new InetSocketAddress(loopback, 0),
                            Optional.empty(),
                            trusted ? Set.of(loopback) : Set.of(),
                            accepted::complete,
                            new Metrics().counter("failures_total", "Failures."));
                    var client = new Socket(
                            loopback,
                            WebSocketAddress.of(listener.address())
                                    .orElseThrow()
                                    .port())) {
                var upgrade = new FutureTask<>(() -> {
                    String header = "a\r\nX-Forwarded-For: 192.0.2.1";
                    HttpUpgrade.request(client.getInputStream(), client.getOutputStream(), header, new Random(1));
                    return true;
                });
                Thread.startVirtualThread(upgrade);
                try (ByteStream stream = accepted.get()) {
                    stream.write(new byte[1], 0, 1);
                    assertThat(upgrade.get()).isTrue();
                    assertThat(stream.remote().value(Protocol.IP4)).contains(trusted ? "192.0.2.1" : "127.0.0.1");
                }
            }
        }
    }

    @Test
    void a_server_that_never_responds_times_out() throws Exception {
        try (var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Peer client = plain(List.of());
            Multiaddr address = WebSocketAddress.ofSocket(mute.getLocalSocketAddress(), false);
            assertThatThrownBy(() -> client.transport.dial(client.host.id(), address, Duration.ofMillis(100)))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    @Tag("slow")
    void the_websocket_client_of_the_jdk_gets_a_pong_and_the_libp2p_greeting() throws Exception {
        Peer server = plain(List.of(), WS);
        var pong = new CompletableFuture<ByteBuffer>();
        var greeting = new CompletableFuture<String>();
        var listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
                greeting.complete(StandardCharsets.UTF_8.decode(data).toString());
                socket.request(1);
                return null;
            }

            @Override
            public CompletionStage<?> onPong(WebSocket socket, ByteBuffer data) {
                pong.complete(ByteBuffer.allocate(data.remaining()).put(data).flip());
                socket.request(1);
                return null;
            }
        };
        try (HttpClient http =
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            WebSocket socket = http.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + server.port() + "/any/path"), listener)
                    .get();
            socket.sendBinary(StandardCharsets.UTF_8.encode("\023/multi"), false)
                    .get();
            socket.sendPing(ByteBuffer.wrap(new byte[] {7})).get();
            socket.sendBinary(StandardCharsets.UTF_8.encode("stream/1.0.0\n"), true)
                    .get();
            assertThat(pong).succeedsWithin(TIMEOUT).isEqualTo(ByteBuffer.wrap(new byte[] {7}));
            assertThat(greeting).succeedsWithin(TIMEOUT).isEqualTo("\023/multistream/1.0.0\n");
            socket.abort();
        }
    }
}
