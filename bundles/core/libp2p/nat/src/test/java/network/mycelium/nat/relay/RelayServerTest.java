package network.mycelium.nat.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.TestPeer;
import network.mycelium.nat.TestPeers;
import network.mycelium.nat.relay.RelayMessage.Connect;
import network.mycelium.nat.relay.RelayMessage.Leg;
import network.mycelium.nat.relay.RelayMessage.Reserve;
import network.mycelium.nat.relay.RelayMessage.Reserved;
import network.mycelium.nat.relay.RelayMessage.Status;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RelayServerTest {
    @RegisterExtension
    final TestPeers peers = new TestPeers();

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private TestPeer relay;
    private RelayServer server;

    @BeforeEach
    void start() throws IOException {
        relay = peers.add().listening();
        server = new RelayServer(relay.host(), relay.envelopes(), now::get);
        server.limit(new RelayServer.Limits(2, 8, 0));
        relay.host().handle(RelayServer.HOP, server);
    }

    private Stream hop(TestPeer from) throws IOException {
        return from.host().connect(relay.address()).open(RelayServer.HOP);
    }

    /// Leaves the stream open, so a circuit stays.
    private RelayMessage send(TestPeer from, RelayMessage request) throws IOException {
        Stream stream = hop(from);
        request.write(stream, Leg.HOP);
        return RelayMessage.read(stream, Leg.HOP);
    }

    @Test
    void a_reservation_has_the_relays_address_and_a_signed_voucher() throws Exception {
        TestPeer client = peers.add();

        var reserved = (Reserved) send(client, new Reserve());

        long expires = now.get().plus(RelayServer.RESERVATION).getEpochSecond();
        Envelopes.Opened voucher = client.envelopes().open("libp2p-relay-rsvp", reserved.voucher());
        assertThat(reserved.addresses()).containsExactly(relay.address());
        assertThat(reserved.expires()).isEqualTo(expires);
        assertThat(voucher.signer()).isEqualTo(relay.id());
        assertThat(voucher.payload())
                .isEqualTo(new ProtoWriter()
                        .bytes(1, relay.id().bytes())
                        .bytes(2, client.id().bytes())
                        .varint(3, expires)
                        .toBytes());
    }

    @Test
    void a_full_relay_refuses_new_peers_renews_old_ones_and_frees_the_place_of_one_that_left() throws Exception {
        TestPeer first = peers.add();
        TestPeer third = peers.add();
        send(first, new Reserve());
        send(peers.add(), new Reserve());

        assertThat(send(third, new Reserve())).isEqualTo(new Status(RelayStatus.RESERVATION_REFUSED));
        assertThat(send(first, new Reserve())).isInstanceOf(Reserved.class);
        first.close();
        await().until(() -> send(third, new Reserve()) instanceof Reserved);
    }

    @Test
    void a_peer_without_a_valid_reservation_is_not_connected() throws Exception {
        TestPeer caller = peers.add();
        TestPeer hidden = peers.add();
        assertThat(send(caller, new Connect(hidden.id()))).isEqualTo(new Status(RelayStatus.NO_RESERVATION));
        send(hidden, new Reserve());
        // It does not offer the stop protocol.
        assertThat(send(caller, new Connect(hidden.id()))).isEqualTo(new Status(RelayStatus.CONNECTION_FAILED));

        now.set(now.get().plus(RelayServer.RESERVATION));

        assertThat(send(caller, new Connect(hidden.id()))).isEqualTo(new Status(RelayStatus.NO_RESERVATION));
    }

    @Test
    void a_peer_at_its_limit_of_circuits_does_not_block_others() throws Exception {
        TestPeer hidden = peers.add().startBehind(relay.address());
        TestPeer greedy = peers.add();
        for (int i = 0; i < 2; i++) {
            assertThat(send(greedy, new Connect(hidden.id()))).isEqualTo(new Status(RelayStatus.OK));
        }

        assertThat(send(greedy, new Connect(hidden.id()))).isEqualTo(new Status(RelayStatus.RESOURCE_LIMIT_EXCEEDED));
        assertThat(TestPeer.echo(peers.add().start().connectThrough(relay, hidden), new byte[] {1}))
                .containsExactly(1);
    }

    @Test
    void the_circuits_of_a_disconnected_peer_end() throws Exception {
        TestPeer hidden = peers.add().startBehind(relay.address());
        TestPeer revoked = peers.add().start();
        revoked.connectThrough(relay, hidden);
        await().until(() -> hidden.host().connection(revoked.id()).isPresent());

        relay.host().disconnect(revoked.id());

        await().until(() -> hidden.host().connection(revoked.id()).isEmpty() && server.circuits() == 0);
    }

    @Test
    void invalid_requests_get_a_status_and_oversized_ones_a_reset() throws Exception {
        TestPeer client = peers.add();
        assertThat(send(client, new Status(RelayStatus.OK))).isEqualTo(new Status(RelayStatus.UNEXPECTED_MESSAGE));
        try (Stream stream = hop(client)) {
            Delimited.write(stream, new byte[] {0x08, 0x01});
            assertThat(RelayMessage.read(stream, Leg.HOP)).isEqualTo(new Status(RelayStatus.MALFORMED_MESSAGE));
        }
        try (Stream stream = hop(client)) {
            assertThatThrownBy(() -> {
                        Delimited.write(stream, new byte[RelayMessage.MAX_SIZE + 1]);
                        RelayMessage.read(stream, Leg.HOP);
                    })
                    .isInstanceOf(IOException.class);
        }
        assertThat(send(client, new Reserve())).isInstanceOf(Reserved.class);
    }

    @Test
    void relays_do_not_chain_and_only_a_nodes_own_relays_open_circuits_to_it() throws Exception {
        TestPeer hidden = peers.add().startBehind(relay.address());
        var inner = new RelayServer(hidden.host(), hidden.envelopes(), now::get);
        inner.limit(new RelayServer.Limits(2, 8, 0));
        hidden.host().handle(RelayServer.HOP, inner);
        TestPeer caller = peers.add().start();
        Connection relayed = caller.connectThrough(relay, hidden);
        assertThatThrownBy(() -> new Reserve().call(relayed.open(RelayServer.HOP), Leg.HOP))
                .hasMessageContaining("denies permission");

        TestPeer other = peers.add().listening();
        hidden.host().connect(other.address());
        await().until(() -> other.host().connection(hidden.id()).isPresent());
        assertThatThrownBy(() ->
                        new Connect(caller.id()).call(other.host().open(hidden.id(), CircuitTransport.STOP), Leg.STOP))
                .hasMessageContaining("denies permission");
    }

    @Test
    void the_cap_is_shared_and_delays_by_the_rate() {
        var throttle = new Throttle();
        assertThat(throttle.delay(1 << 30, System.nanoTime())).isZero();
        throttle.rate(100_000);
        long start = System.nanoTime();

        assertThat(throttle.delay(10_000, start)).isZero();
        assertThat(throttle.delay(50_000, start)).isEqualTo(500_000_000);
        assertThat(throttle.delay(50_000, start)).isEqualTo(1_000_000_000);
        assertThat(throttle.chunk()).isEqualTo(Throttle.MIN_CHUNK);
    }
}
