package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.provider.connections.Settings;
import org.junit.jupiter.api.Test;

class HolePunchTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Joins the two sockets that connect to it, as two routers do after a simultaneous open.
    private static void splice(ServerSocket server) {
        Thread.startVirtualThread(() -> {
            try (Socket one = server.accept();
                    Socket other = server.accept()) {
                Thread.startVirtualThread(() -> copy(other, one));
                copy(one, other);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            System.getLogger("splice").log(Level.DEBUG, "a side closed", e);
        }
    }

    @Test
    void both_sides_dial_from_their_listening_ports_and_take_different_roles() throws Exception {
        try (var two = new TwoSwarms();
                var middle = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            splice(middle);
            Multiaddr address = Multiaddr.tcp((InetSocketAddress) middle.getLocalSocketAddress());
            var server = new FutureTask<>(() -> two.b.dial(two.a.id(), address, DialMode.PUNCH_AS_SERVER, TIMEOUT));
            Thread.startVirtualThread(server);
            Connection client = two.a.dial(two.b.id(), address, DialMode.PUNCH_AS_CLIENT, TIMEOUT);

            assertThat(client.local()).isEqualTo(two.a.addresses().getFirst());
            assertThat(server.get().local()).isEqualTo(two.b.addresses().getFirst());
            assertThat(client.outbound()).isTrue();
            assertThat(server.get().outbound()).isFalse();
            assertThat(two.b.ping(two.a.id(), TIMEOUT)).isPositive();
            assertThat(two.a.ping(two.b.id(), TIMEOUT)).isPositive();
        }
    }

    @Test
    void a_punch_returns_the_connection_that_the_peer_made_first() throws Exception {
        try (var two = new TwoSwarms()) {
            Connection first = two.a.dial(two.b.id(), two.b.addresses().getFirst(), DialMode.PUNCH_AS_CLIENT, TIMEOUT);
            Connection same = two.b.dial(two.a.id(), two.a.addresses().getFirst(), DialMode.PUNCH_AS_SERVER, TIMEOUT);
            assertThat(same.binding()).isEqualTo(first.binding());
            assertThat(two.b.connections()).hasSize(1);
        }
    }

    @Test
    void a_shared_port_still_accepts_and_is_refused_to_a_second_node() throws Exception {
        try (var two = new TwoSwarms();
                Swarm c = TwoSwarms.swarm(Settings.DEFAULT)) {
            List<Multiaddr> port = two.a.addresses();
            two.a.dial(two.b.id(), two.b.addresses().getFirst(), DialMode.PUNCH_AS_CLIENT, TIMEOUT);
            assertThatThrownBy(() -> c.listenOn(port)).hasMessageContaining("cannot be listened on");
            assertThat(c.connect(two.a.id(), port).isOpen()).isTrue();

            two.a.listenOn(List.of());
            two.a.listenOn(port);
            assertThat(two.a.addresses()).isEqualTo(port);
        }
    }

    @Test
    void a_dial_beyond_the_lan_takes_the_listening_port_unless_that_is_connected_already() throws Exception {
        try (var two = new TwoSwarms();
                var listeners = new Listeners(new Acceptor(two.a.manager()))) {
            listeners.listenOn(List.of(Multiaddr.parse("/ip4/0.0.0.0/tcp/0")), Map.of());
            var connector = new Connector(two.a.manager(), new Transports(), listeners);
            Optional<String> port = listeners.addresses().getFirst().value(Protocol.TCP);
            try (Connection first =
                            connector.connect(two.b.id(), two.b.addresses().getFirst(), true);
                    Connection second =
                            connector.connect(two.b.id(), two.b.addresses().getFirst(), true)) {
                assertThat(first.local().value(Protocol.TCP)).isEqualTo(port);
                assertThat(second.local().value(Protocol.TCP)).isNotEqualTo(port);
            }
        }
    }

    @Test
    void two_clients_on_one_socket_fail_in_a_way_that_repeats_the_dial() throws Exception {
        try (var two = new TwoSwarms();
                var middle = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            splice(middle);
            Multiaddr address = Multiaddr.tcp((InetSocketAddress) middle.getLocalSocketAddress());
            var other = new FutureTask<>(() -> two.b.dial(two.a.id(), address, DialMode.NEW_PORT, TIMEOUT));
            Thread.startVirtualThread(other);
            assertThatThrownBy(() -> two.a.dial(two.b.id(), address, DialMode.NEW_PORT, TIMEOUT))
                    .cause()
                    .matches(failure -> Connector.mayBeCollision((IOException) failure));
            assertThatThrownBy(other::get).hasCauseInstanceOf(Libp2pException.class);
        }
    }

    @Test
    void a_report_over_websocket_gives_the_ip_address_of_a_candidate() throws Exception {
        try (var two = new TwoSwarms()) {
            two.a.addressManager().observed(two.connect(), Multiaddr.parse("/ip4/192.0.2.1/tcp/50000/tls/ws"));
            String port = two.a.addresses().getFirst().value(Protocol.TCP).orElseThrow();
            assertThat(two.a.addressManager().candidates())
                    .containsExactly(Multiaddr.parse("/ip4/192.0.2.1/tcp/" + port));
        }
    }

    @Test
    void a_dial_back_uses_a_new_port_and_no_other_address() throws Exception {
        try (var two = new TwoSwarms()) {
            Connection first = two.connect();
            Connection second = two.a.dial(two.b.id(), two.b.addresses().getFirst(), DialMode.NEW_PORT, TIMEOUT);
            assertThat(second.local()).isNotIn(first.local(), two.a.addresses().getFirst());

            Multiaddr closed =
                    Multiaddr.parse(two.b.addresses().getFirst().toString().replace("0.0.1", "0.0.2"));
            assertThatThrownBy(() -> two.a.dial(two.b.id(), closed, DialMode.NEW_PORT, TIMEOUT))
                    .isInstanceOfSatisfying(
                            Libp2pException.class, e -> assertThat(e.kind()).isEqualTo(Kind.UNREACHABLE))
                    .hasMessageContaining(closed.toString());
        }
    }

    @Test
    void a_node_that_does_not_listen_cannot_punch() throws Exception {
        try (var two = new TwoSwarms()) {
            two.a.listenOn(List.of());
            Multiaddr address = two.b.addresses().getFirst();
            assertThatThrownBy(() -> two.a.dial(two.b.id(), address, DialMode.PUNCH_AS_CLIENT, TIMEOUT))
                    .hasMessageContaining("no listening port");
        }
    }

    @Test
    void one_report_is_a_candidate_but_is_not_announced() throws Exception {
        try (var two = new TwoSwarms()) {
            Multiaddr address = two.b.addresses().getFirst();
            Connection other = two.a.dial(two.b.id(), address, DialMode.NEW_PORT, TIMEOUT);
            Connection shared = two.a.dial(two.b.id(), address, DialMode.PUNCH_AS_CLIENT, TIMEOUT);
            two.a.addressManager().observed(other, Multiaddr.parse("/ip4/192.0.2.1/tcp/50000"));
            two.a.addressManager().observed(shared, Multiaddr.parse("/ip4/192.0.2.1/tcp/1024"));

            String port = two.a.addresses().getFirst().value(Protocol.TCP).orElseThrow();
            assertThat(two.a.addressManager().candidates())
                    .map(Multiaddr::toString)
                    .containsExactly("/ip4/192.0.2.1/tcp/1024", "/ip4/192.0.2.1/tcp/" + port);
            assertThat(two.a.addresses()).hasSize(1);
            two.a.disconnect(two.b.id());
            await().until(() -> two.a.addressManager().candidates().isEmpty());
        }
    }

    @Test
    void a_connection_knows_where_the_peer_sees_it() throws Exception {
        try (var two = new TwoSwarms()) {
            Connection connection = two.connect();
            await().until(() -> connection.observed().equals(Optional.of(connection.local())));
        }
    }

    @Test
    void an_added_candidate_wakes_listeners_and_is_not_announced() throws Exception {
        try (var two = new TwoSwarms()) {
            List<List<Multiaddr>> seen = new CopyOnWriteArrayList<>();
            AddressManager addresses = two.a.addressManager();
            addresses.listen(announced -> seen.add(addresses.candidates()));
            Multiaddr mapped = Multiaddr.parse("/ip4/192.0.2.1/tcp/1");
            try (AutoCloseable candidate = addresses.addCandidate(mapped)) {
                assertThat(two.a.addresses()).doesNotContain(mapped);
            }
            assertThat(seen).containsExactly(List.of(mapped), List.of());
        }
    }

    @Test
    void an_added_address_of_all_interfaces_keeps_its_suffix() throws Exception {
        try (var two = new TwoSwarms()) {
            two.a.addressManager().add(Multiaddr.parse("/ip4/0.0.0.0/tcp/80/ws"));
            assertThat(two.a.addresses())
                    .contains(Multiaddr.parse("/ip4/127.0.0.1/tcp/80/ws"))
                    .doesNotContain(Multiaddr.parse("/ip4/0.0.0.0/tcp/80/ws"));
        }
    }
}
