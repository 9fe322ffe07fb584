package network.mycelium.libp2p.portmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.libp2p.portmap.MappingProtocol.Mapping;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Miniupnpd;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.Router;
import network.mycelium.testkit.hosts.RouterLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each protocol against Debian's miniupnpd, in a closed lab.
@Tag("slow")
class MiniupnpdTest {
    private static final int PORT = 4001;

    @TempDir
    Path temp;

    private static MappingProtocol protocol(String name, Host host, Router router) {
        var route = new Route(InetAddress.ofLiteral(host.address()), InetAddress.ofLiteral(router.lanAddress()));
        return switch (name) {
            case Pcp.NAME ->
                new Pcp(new UdpExchange(route), host.address().substring(4).getBytes(StandardCharsets.UTF_8));
            case NatPmp.NAME -> new NatPmp(new UdpExchange(route));
            default -> new Upnp(new Ssdp(route), new GatewayHttp(route, Duration.ofSeconds(20)));
        };
    }

    private static Mapping map(Host host, MappingProtocol protocol) throws IOException {
        return host.call(() -> protocol.map(PORT, PORT, PortLease.LIFETIME));
    }

    @ParameterizedTest
    @ValueSource(strings = {Pcp.NAME, NatPmp.NAME, Upnp.NAME})
    void a_port_is_mapped_renewed_restored_after_a_reboot_and_removed(String name) throws Exception {
        Optional<String> missing = Miniupnpd.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        try (var lab = new RouterLab(temp)) {
            Router router = lab.router(Nat.SYMMETRIC);
            Host home = router.host();
            Host outside = lab.publicHost();
            MappingProtocol protocol = protocol(name, home, router);
            assertThatThrownBy(() -> map(home, protocol)).hasMessageMatching(".*(not offered|no response)");

            Miniupnpd.start(router, temp, false);
            Mapping mapping = map(home, protocol);
            assertThat(mapping.external()).isEqualTo(new InetSocketAddress(router.publicAddress(), PORT));
            assertThat(map(home, protocol).external()).isEqualTo(mapping.external());
            assertThat(Miniupnpd.mappings(router)).isEqualTo(1);

            router.reboot();
            String address = router.changeAddress();
            Miniupnpd.start(router, temp, false);
            assertThat(map(home, protocol).external()).isEqualTo(new InetSocketAddress(address, PORT));
            try (ServerSocket server = home.call(() -> new ServerSocket(PORT));
                    Socket client = outside.call(() -> new Socket(address, PORT));
                    Socket accepted = server.accept()) {
                assertThat(accepted.getRemoteSocketAddress()).isEqualTo(client.getLocalSocketAddress());
            }

            Host neighbour = router.host();
            assertThat(map(neighbour, protocol(name, neighbour, router))
                            .external()
                            .getPort())
                    .isNotEqualTo(PORT);
            home.call(() -> {
                protocol.unmap(PORT, PORT);
                return null;
            });
            assertThat(Miniupnpd.mappings(router)).isEqualTo(1);
        }
    }
}
