package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.Transport;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.protocols.Ping;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransportTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final List<Multiaddr> RELAYED = List.of(FakeRelay.ADDRESS);

    private final TwoSwarms two =
            new TwoSwarms(new TestSettings().inbound(100, 1, 100).build());
    private final FakeRelay ofB = new FakeRelay(two.b, null);
    private final FakeRelay ofA = new FakeRelay(two.a, ofB);

    TransportTest() throws IOException {}

    @AfterEach
    void close() {
        two.close();
    }

    @Test
    void a_byte_stream_becomes_an_encrypted_connection() throws Exception {
        Connection connection = two.a.connect(FakeRelay.ADDRESS.of(two.b.id()));
        assertThat(connection.relayed()).isTrue();
        assertThat(connection.remote()).isEqualTo(FakeRelay.ADDRESS);
        assertThat(two.a.ping(two.b.id(), TIMEOUT)).isPositive();
        assertThat(two.b.connection(two.a.id()).orElseThrow().binding()).isEqualTo(connection.binding());
        assertThat(two.a.peer(two.b.id()).orElseThrow().addresses()).doesNotContain(FakeRelay.ADDRESS);
    }

    @Test
    void new_streams_take_the_direct_connection_and_open_ones_stay() throws Exception {
        Connection relayed = two.a.connect(two.b.id(), RELAYED);
        try (Stream open = relayed.open(Ping.PROTOCOL)) {
            Ping.measure(open);
            Connection direct = two.a.dial(two.b.id(), two.b.addresses().getFirst(), DialMode.NEW_PORT, TIMEOUT);
            assertThat(direct.relayed()).isFalse();
            assertThat(two.a.connect(two.b.id(), RELAYED)).isSameAs(direct);
            await().until(() -> !two.b.connection(two.a.id()).orElseThrow().relayed());
            assertThat(Ping.measure(open)).isPositive();
            direct.close();
            assertThat(two.a.connection(two.b.id())).containsSame(relayed);
        }
    }

    @Test
    void a_relay_address_can_be_dialled_beside_a_connection_but_not_punched() throws Exception {
        two.connect();
        assertThat(two.a
                        .dial(two.b.id(), FakeRelay.ADDRESS, DialMode.NEW_PORT, TIMEOUT)
                        .relayed())
                .isTrue();
        assertThatThrownBy(() -> two.a.dial(two.b.id(), FakeRelay.ADDRESS, DialMode.PUNCH_AS_CLIENT, TIMEOUT))
                .hasMessageContaining("not plain TCP");
    }

    @Test
    void removing_a_transport_closes_its_connections_and_no_others() throws Exception {
        Connection relayed = two.a.connect(two.b.id(), RELAYED);
        Connection direct = two.a.dial(two.b.id(), two.b.addresses().getFirst(), DialMode.NEW_PORT, TIMEOUT);
        ofB.registration.close();
        await().until(() -> !relayed.isOpen() && two.b.connections().size() == 1);
        assertThat(direct.isOpen()).isTrue();
        ofA.registration.close();
        assertThatThrownBy(() -> two.a.connect(FakeRelay.ADDRESS.of(two.b.id())))
                .hasMessageContaining("requires the component nat");
    }

    @Test
    void the_stream_of_a_transport_that_is_not_registered_is_closed() throws Exception {
        ofB.registration.close();
        assertThatThrownBy(() -> two.a.connect(two.b.id(), RELAYED)).isInstanceOf(Libp2pException.class);
        assertThat(two.b.connections()).isEmpty();
    }

    @Test
    void peers_behind_one_relay_do_not_share_the_limit_of_an_address() throws Exception {
        two.a.connect(two.b.id(), RELAYED);
        try (Swarm c = TwoSwarms.swarm(Settings.DEFAULT)) {
            var ofC = new FakeRelay(c, ofB);
            c.connect(two.b.id(), RELAYED);
            await().until(() -> two.b.connections().size() == 2);
            try (ByteStream second = ofC.dial(two.b.id(), FakeRelay.ADDRESS, TIMEOUT)) {
                assertThat(second.read(new byte[1], 0, 1)).isEqualTo(-1);
            }
            assertThat(two.b.limits().get("address").get("connections").refused())
                    .isEqualTo(1);
        }
    }

    @Test
    void a_peer_other_than_the_one_that_the_relay_named_is_refused() throws Exception {
        ofA.source = TwoSwarms.key().peerId();
        assertThatThrownBy(() -> {
                    two.a.connect(two.b.id(), RELAYED);
                    two.a.connection(two.b.id()).orElseThrow().open("/one", Ping.PROTOCOL);
                })
                .isInstanceOfAny(IOException.class, java.util.NoSuchElementException.class);
        assertThat(two.b.connections()).isEmpty();
    }

    @Test
    void gates_apply_in_both_directions() {
        var gate = new ConnectionGate() {
            @Override
            public Optional<String> refuseAddress(Optional<PeerId> peer, Multiaddr address) {
                return Optional.of("no relays").filter(why -> address.isRelayed());
            }
        };
        two.a.gates().add(gate);
        assertThatThrownBy(() -> two.a.connect(two.b.id(), RELAYED)).hasMessageContaining("no relays");
        assertThat(ofA.dials).hasValue(0);
        two.a.gates().remove(gate);
        two.b.gates().add(gate);
        assertThatThrownBy(() -> two.a.connect(two.b.id(), RELAYED)).isInstanceOf(Libp2pException.class);
        assertThat(two.b.connections()).isEmpty();
    }

    @Test
    void admission_applies_to_relayed_and_punched_connections() {
        two.a.admissions().expect(true);
        assertThatThrownBy(() -> two.a.connect(two.b.id(), RELAYED)).hasMessageContaining("not ready to admit");
        Multiaddr direct = two.b.addresses().getFirst();
        assertThatThrownBy(() -> two.a.dial(two.b.id(), direct, DialMode.PUNCH_AS_CLIENT, TIMEOUT))
                .hasMessageContaining("not ready to admit");
        assertThat(two.a.connections()).isEmpty();
    }

    @Test
    void each_address_of_a_name_is_tried_and_the_name_is_resolved_again() throws Exception {
        Multiaddr name = Multiaddr.parse("/dnsaddr/example.test");
        var lookups = new AtomicInteger();
        two.a.addTransport(new Transport() {
            @Override
            public boolean supports(Multiaddr address) {
                return address.equals(name);
            }

            @Override
            public List<Multiaddr> resolve(PeerId peer, Multiaddr address) {
                lookups.incrementAndGet();
                String port = two.b.addresses().getFirst().value(Protocol.TCP).orElseThrow();
                return List.of(
                        name,
                        Multiaddr.parse("/ip4/127.0.0.2/tcp/" + port),
                        Multiaddr.parse("/dns4/localhost/tcp/" + port));
            }

            @Override
            public ByteStream dial(PeerId peer, Multiaddr address, Duration timeout) {
                throw new AssertionError("a name is not dialled");
            }
        });
        Connection first = two.a.connect(two.b.id(), List.of(name));
        assertThat(first.remote()).isEqualTo(two.b.addresses().getFirst());
        first.close();
        two.b.listenOn(List.of(Multiaddr.parse("/dns4/localhost/tcp/0")));
        assertThat(two.a.connect(two.b.id(), List.of()).remote())
                .isEqualTo(two.b.addresses().getFirst());
        assertThat(lookups).hasValue(2);
    }
}
