package network.mycelium.containers.network.endpoint;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.Dialer;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An importing node, a bridge `a` without the services' addresses, and a node `b` with the replica.
class ForeignClientTest {
    private static final InetAddress IMPORT = Lab.address("127.96.7.16");
    private static final InetAddress SERVICE = Lab.address("127.96.7.32");
    private static final InetAddress CONTAINER = Lab.address("127.97.7.2");
    private static final String IMPORTED = "web.default.svc.acme.internal";

    private final Lab lab = new Lab();
    private final int port = Lab.port(CONTAINER);
    private final List<ServicePort> ports =
            List.of(ServicePort.tcp(port, port), new ServicePort("", port, port, Protocol.UDP));
    private final Endpoints importer = new Endpoints(EndpointSettings.of("i"), new Dialer() {
        @Override
        public ByteStream open(String node, Duration limit) throws IOException {
            throw new IOException("An import is not on a member");
        }

        @Override
        public ByteStream openImported(String service, ServicePort wanted) throws IOException {
            return bridged(wanted);
        }
    });
    private Endpoints bridge;

    @AfterEach
    void end() throws IOException {
        importer.close();
        lab.close();
    }

    private void export(Access access) throws IOException {
        var service = new ServiceView("web", "default", SERVICE, ports, EndpointPolicy.DEFAULT, access, 1, List.of());
        lab.node("b").serve(service.with(List.of(Replica.here("web-1", "b", CONTAINER, 1))));
        bridge = lab.node("a");
        bridge.serveWithoutAddress(service.with(List.of(Replica.elsewhere("web-1", "b", 1))));
        importer.serve(new ServiceView(
                "web",
                "default.svc.acme.internal",
                IMPORT,
                ports,
                EndpointPolicy.DEFAULT,
                Access.ALL,
                1,
                List.of(Replica.IMPORTED)));
    }

    private ByteStream bridged(ServicePort wanted) throws IOException {
        try (var door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var near = new Socket(door.getInetAddress(), door.getLocalPort());
            var far = new Lab.SocketStream(door.accept());
            Thread.ofVirtual().start(() -> {
                try {
                    bridge.take(new ForeignClient("bob", "web.default", wanted.port(), wanted.protocol(), () -> far));
                } catch (IOException e) {
                    far.reset();
                    throw new UncheckedIOException(e);
                }
            });
            return new Lab.SocketStream(near);
        }
    }

    private static ForeignClient client(String service, int port) {
        return new ForeignClient("bob", service, port, Protocol.TCP, () -> {
            throw new AssertionError("accepted");
        });
    }

    @Test
    void tcp_reaches_a_replica_that_admits_the_network_and_ends_with_the_import() throws IOException {
        export(new Access(Set.of("front.default"), Set.of(), false, Set.of(), Set.of("bob")));
        lab.echo("web-1", CONTAINER, port);
        try (var socket = new Socket(IMPORT, port)) {
            socket.getOutputStream().write('!');
            assertThat(socket.getInputStream().readNBytes(6)).asString(US_ASCII).isEqualTo("web-1!");

            importer.drop(IMPORTED);

            assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(IOException.class);
        }
    }

    @Test
    void datagrams_cross_in_both_directions() throws IOException {
        export(Access.ALL);
        try (var server = new DatagramSocket(port, CONTAINER);
                var client = new DatagramSocket()) {
            server.setSoTimeout(30_000);
            client.setSoTimeout(30_000);
            client.send(new DatagramPacket(new byte[1_400], 1_400, IMPORT, port));
            var packet = new DatagramPacket(new byte[2_000], 2_000);
            server.receive(packet);
            assertThat(packet.getLength()).isEqualTo(1_400);
            server.send(new DatagramPacket(new byte[3], 3, packet.getSocketAddress()));
            client.receive(packet);
            assertThat(packet.getLength()).isEqualTo(3);
        }
    }

    @Test
    void undeclared_ports_other_networks_and_imports_are_refused() throws IOException {
        export(new Access(Set.of(), Set.of(), true, Set.of(), Set.of("carol")));
        assertThatThrownBy(() -> bridge.take(client("web.default", 22)))
                .isInstanceOf(Refused.class)
                .hasMessage("web.default does not declare port 22");
        assertThatThrownBy(() -> bridge.take(client("web.default", port))).hasMessageContaining("is denied");
        assertThatThrownBy(() -> importer.take(client(IMPORTED, port))).hasMessage("There is no service " + IMPORTED);
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', true, true",
        "'', bob, true, true",
        "'', carol, false, true",
        "default, '', false, true",
        "other, bob, true, false",
        "bob, '', false, false"
    })
    void networks_restrict_only_other_networks_and_any_other_rule_excludes_them(
            String namespace, String network, boolean foreign, boolean local) {
        var access = new Access(Set.of(), Set.of(), true, setOf(namespace), setOf(network));
        assertThat(access.allows(Access.Source.ofNetwork("a", "bob"))).isEqualTo(foreign);
        assertThat(access.allows(new Access.Source("a", "front.default", false)))
                .isEqualTo(local);
    }

    private static Set<String> setOf(String value) {
        return value.isEmpty() ? Set.of() : Set.of(value);
    }
}
