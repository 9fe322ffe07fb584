package network.mycelium.testkit.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks with plain sockets that each router behaves as its name says.
@Tag("slow")
class RouterLabTest {
    private static final int PORT = 4001;

    private final List<AutoCloseable> sockets = new CopyOnWriteArrayList<>();
    private RouterLab lab;
    private Host server;
    private ServerSocket listener;

    @BeforeEach
    void start(@TempDir Path temp) throws IOException {
        Optional<String> missing = RouterLab.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        lab = new RouterLab(temp);
        server = lab.publicHost();
        listener = listen(server);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable socket : sockets) {
            socket.close();
        }
        if (lab != null) {
            lab.close();
        }
    }

    private ServerSocket listen(Host host) throws IOException {
        return host.call(() -> {
            var socket = new ServerSocket();
            sockets.add(socket);
            socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            socket.bind(new InetSocketAddress(PORT));
            return socket;
        });
    }

    /// From the port to the port.
    private Socket dial(Host from, String to, int timeoutMillis) throws IOException {
        return from.call(() -> {
            var socket = new Socket();
            sockets.add(socket);
            socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            socket.bind(new InetSocketAddress(PORT));
            socket.connect(new InetSocketAddress(to, PORT), timeoutMillis);
            return socket;
        });
    }

    /// @return the server's end
    private Socket visit(Host from) throws IOException {
        dial(from, server.address(), 20_000);
        Socket accepted = listener.accept();
        sockets.add(accepted);
        return accepted;
    }

    private void assertDropped(Host from, String to) {
        assertThatThrownBy(() -> dial(from, to, 200)).hasCauseInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void a_full_cone_lets_anybody_in_after_an_outbound_packet_until_it_reboots() throws Exception {
        Router router = lab.router(Nat.FULL_CONE);
        Host home = router.host();
        listen(home);
        Host stranger = lab.publicHost();
        assertDropped(stranger, router.publicAddress());
        assertThat(visit(home).getRemoteSocketAddress()).isEqualTo(new InetSocketAddress(router.publicAddress(), PORT));
        assertThat(dial(stranger, router.publicAddress(), 20_000).isConnected()).isTrue();
        assertThatThrownBy(() -> dial(router.host(), router.publicAddress(), 20_000))
                .hasCauseInstanceOf(ConnectException.class);
        router.reboot();
        assertDropped(lab.publicHost(), router.publicAddress());
    }

    @Test
    void port_restricted_routers_pass_only_a_simultaneous_open() throws Exception {
        Router left = lab.router(Nat.PORT_RESTRICTED, "192.168.1");
        Router right = lab.router(Nat.PORT_RESTRICTED, "192.168.1");
        Host one = left.host();
        Host other = right.host();
        listen(one);
        assertThat(visit(one).getPort()).isEqualTo(PORT);
        assertDropped(lab.publicHost(), left.publicAddress());
        var first = new FutureTask<>(() -> dial(one, right.publicAddress(), 20_000));
        Thread.startVirtualThread(first);
        assertThat(dial(other, left.publicAddress(), 20_000).isConnected()).isTrue();
        assertThat(first).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void behind_a_symmetric_and_a_second_router_the_port_changes_and_so_can_the_address() throws Exception {
        Router outer = lab.router(Nat.SYMMETRIC);
        Router inner = outer.router(Nat.PORT_RESTRICTED);
        Socket before = visit(inner.host());
        assertThat(before.getInetAddress().getHostAddress()).isEqualTo(outer.publicAddress());
        String changed = outer.changeAddress();
        Socket after = visit(outer.host());
        assertThat(after.getInetAddress().getHostAddress())
                .isEqualTo(changed)
                .isNotEqualTo(outer.device().address());
        assertThat(List.of(before.getPort(), after.getPort())).anyMatch(port -> port != PORT);
    }

    @Test
    void an_idle_mapping_expires_and_a_forwarded_port_stays() throws Exception {
        Router router = lab.router(Nat.PORT_RESTRICTED)
                .mappingTimeout(Duration.ofSeconds(1))
                .strict();
        Host home = router.host();
        visit(home);
        await().until(() -> !router.device().run("conntrack", "-L", "-p", "tcp").contains("ESTABLISHED"));
        listen(home);
        router.forward(PORT, home).reboot();
        assertThat(dial(lab.publicHost(), router.publicAddress(), 20_000).isConnected())
                .isTrue();
    }

    @Test
    void blocked_udp_does_not_arrive() throws Exception {
        Router router = lab.router(Nat.PORT_RESTRICTED).blockUdp(true);
        try (DatagramSocket receiver = server.call(() -> new DatagramSocket(PORT));
                DatagramSocket sender = router.host().call(DatagramSocket::new)) {
            var target = new InetSocketAddress(server.address(), PORT);
            sender.send(new DatagramPacket(new byte[1], 1, target));
            router.blockUdp(false);
            sender.send(new DatagramPacket(new byte[2], 2, target));
            var first = new DatagramPacket(new byte[2], 2);
            receiver.setSoTimeout(20_000);
            receiver.receive(first);
            assertThat(first.getLength()).isEqualTo(2);
        }
    }
}
