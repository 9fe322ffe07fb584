package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.node.Fakes;
import network.mycelium.testkit.TestComponents;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NatLoaderTest {
    private static final PeerId PEER = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");
    private static final Multiaddr ROUTER = Multiaddr.parse("/ip4/192.0.2.9/tcp/4001");
    private static final AutoCloseable NOTHING = () -> {};

    private final TestComponents components = new TestComponents();
    private final Connection connection = Fakes.of(Connection.class, Map.of("peer", _ -> PEER));
    /// Passes that found no need, because they ask the members last.
    private final AtomicInteger fullPasses = new AtomicInteger();

    private volatile List<Multiaddr> candidates = List.of();
    private volatile List<Multiaddr> announced = List.of();
    private volatile List<Multiaddr> ofMember = List.of();
    private volatile Set<String> offered = Set.of();
    private NatLoader loader;

    private PeerInfo info() {
        return new PeerInfo(PEER, List.of(), false, offered, "", Instant.EPOCH);
    }

    @BeforeEach
    void start() {
        Host host = Fakes.of(
                Host.class,
                Map.of(
                        "listen", _ -> NOTHING,
                        "protocols", _ -> Set.of(),
                        "connections", _ -> List.of(connection),
                        "peer", _ -> Optional.of(info()),
                        "connect",
                                _ -> {
                                    throw new IOException("No connection");
                                }));
        var addresses =
                Fakes.of(AddressManager.class, Map.of("candidates", _ -> candidates, "addresses", _ -> announced));
        loader = new NatLoader(host, addresses, components);
        loader.setPresence(Fakes.of(Presence.class, Map.of("listen", _ -> NOTHING, "present", _ -> {
            fullPasses.incrementAndGet();
            return List.of(new Presence.Present(PEER, ofMember, Duration.ZERO, new byte[0]));
        })));
    }

    @AfterEach
    void stop() throws Exception {
        loader.deactivate();
        await().until(() -> components.leased().isEmpty());
    }

    private void awaitLeases(String... names) {
        loader.identified(info());
        await().untilAsserted(() -> assertThat(components.leased()).containsExactly(names));
    }

    @Test
    void a_node_on_a_lan_loads_nothing() {
        await().until(() -> fullPasses.get() > 0);
        assertThat(components.leased()).isEmpty();
    }

    @Test
    void a_node_behind_nat_holds_the_component_unless_it_announces_that_address() {
        candidates = List.of(ROUTER);
        awaitLeases("nat");
        announced = List.of(Multiaddr.parse("/ip4/192.0.2.9/tcp/5001"));
        awaitLeases();
    }

    @Test
    void a_connected_member_that_needs_a_relay_and_any_member_with_a_relay_address_load_it() {
        offered = Set.of("/libp2p/circuit/relay/0.2.0/stop");
        awaitLeases("nat");
        offered = Set.of();
        awaitLeases();
        ofMember = List.of(Multiaddr.parse(ROUTER.of(PEER) + "/p2p-circuit"));
        awaitLeases("nat");
    }

    @Test
    void a_join_loads_it_and_says_so_if_it_does_not_become_active() throws Exception {
        assertThatThrownBy(() -> loader.connect(PEER, List.of(), new byte[1]))
                .hasMessage("No connection. Its relays require the component nat: it is not active");
        assertThat(components.leased()).containsExactly("nat");

        loader.relay = (_, _, _) -> connection;
        assertThat(loader.connect(PEER, List.of(), new byte[1])).isSameAs(connection);
    }
}
