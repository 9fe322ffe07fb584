package network.mycelium.nat.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.identity.JoinRelay;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.TestPeer;
import network.mycelium.nat.TestPeers;
import network.mycelium.nat.relay.RelayMessage.Connect;
import network.mycelium.nat.relay.RelayMessage.Leg;
import network.mycelium.nat.relay.RelayMessage.Reserve;
import network.mycelium.nat.relay.RelayMessage.Status;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class JoinForwarderTest {
    /// The clock does not advance, so no rate limit recovers.
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @RegisterExtension
    final TestPeers peers = new TestPeers();

    private TestPeer relay;
    private TestPeer issuer;
    private TestPeer stranger;

    @BeforeEach
    void start() throws IOException {
        relay = peers.add().listening();
        var server = new RelayServer(relay.host(), relay.envelopes(), () -> NOW);
        server.limit(new RelayServer.Limits(8, 1, 0));
        relay.host().handle(RelayServer.HOP, server);
        relay.host().handle(JoinRelay.PROTOCOL, new JoinForwarder(server, relay.envelopes(), relay, () -> NOW));
        issuer = peers.add().startBehind(relay.address());
        stranger = peers.add();
    }

    private static byte[] pass(TestPeer signer, String network, int seconds) {
        var pass = new ProtoWriter()
                .bytes(1, HexFormat.of().parseHex(network))
                .varint(2, NOW.plusSeconds(seconds).toEpochMilli());
        return signer.envelopes().seal(JoinRelay.PASS_DOMAIN, new byte[0], pass.toBytes());
    }

    private byte[] pass(int seconds) {
        return pass(issuer, TestPeer.NETWORK, seconds);
    }

    /// Leaves the stream open, so a circuit stays.
    private RelayStatus send(byte[] pass, RelayMessage request) throws IOException {
        Stream stream = stranger.host().connect(relay.address()).open(JoinRelay.PROTOCOL);
        var both = new ByteArrayOutputStream();
        both.writeBytes(Delimited.frame(pass));
        both.writeBytes(Delimited.frame(request.toBytes(Leg.HOP)));
        both.writeTo(stream.output());
        return ((Status) RelayMessage.read(stream, Leg.HOP)).status();
    }

    private Connection join() throws IOException {
        var transport = new CircuitTransport(stranger.host(), _ -> false);
        stranger.host().addTransport(transport);
        return transport.connect(issuer.id(), issuer.host().addresses(), pass(60));
    }

    private void assertThatMembersAreServed() throws IOException {
        assertThat(TestPeer.echo(peers.add().start().connectThrough(relay, issuer), new byte[] {1}))
                .containsExactly(1);
    }

    @Test
    void a_ticket_holder_reaches_the_issuer_and_may_send_only_a_little() throws Exception {
        Connection connection = join();

        assertThat(TestPeer.echo(connection, new byte[9 << 10])).hasSize(9 << 10);
        assertThatThrownBy(() -> TestPeer.echo(connection, new byte[(int) JoinForwarder.QUOTA.toTarget()]))
                .isInstanceOf(IOException.class);
        assertThatMembersAreServed();
    }

    @Test
    void a_pass_opens_nothing_but_a_circuit_to_its_signer() throws Exception {
        TestPeer other = peers.add().startBehind(relay.address());
        byte[] forged = pass(60);
        forged[forged.length - 1] ^= 1;
        var toIssuer = new Connect(issuer.id());

        assertThat(List.of(
                        send(pass(60), new Connect(other.id())),
                        send(pass(60), new Reserve()),
                        send(pass(stranger, TestPeer.NETWORK, 60), toIssuer),
                        send(pass(issuer, "cd".repeat(32), 60), toIssuer),
                        send(pass(0), toIssuer),
                        send(forged, toIssuer),
                        send(new byte[0], toIssuer)))
                .containsOnly(RelayStatus.PERMISSION_DENIED);
        assertThat(send(pass(stranger, TestPeer.NETWORK, 60), new Connect(stranger.id())))
                .isEqualTo(RelayStatus.NO_RESERVATION);
    }

    @Test
    void past_the_limit_of_circuits_strangers_are_refused_and_members_are_served() throws Exception {
        var toIssuer = new Connect(issuer.id());
        for (int i = 0; i < JoinForwarder.MAX_CIRCUITS_OF_PASS; i++) {
            assertThat(send(pass(60), toIssuer)).isEqualTo(RelayStatus.OK);
        }
        assertThat(send(pass(60), toIssuer)).isEqualTo(RelayStatus.RESOURCE_LIMIT_EXCEEDED);
        for (int i = JoinForwarder.MAX_CIRCUITS_OF_PASS; i < JoinForwarder.MAX_CIRCUITS; i++) {
            assertThat(send(pass(61), toIssuer)).isEqualTo(RelayStatus.OK);
        }

        assertThat(send(pass(62), toIssuer)).isEqualTo(RelayStatus.RESOURCE_LIMIT_EXCEEDED);
        assertThatMembersAreServed();
    }

    @Test
    void past_the_rate_of_requests_even_a_valid_pass_is_not_checked() throws Exception {
        var toIssuer = new Connect(issuer.id());
        for (int i = 0; i < JoinForwarder.BURST_OF_ADDRESS; i++) {
            assertThat(send(new byte[1], toIssuer)).isEqualTo(RelayStatus.PERMISSION_DENIED);
        }

        assertThat(send(pass(60), toIssuer)).isEqualTo(RelayStatus.RESOURCE_LIMIT_EXCEEDED);
        assertThatMembersAreServed();
    }
}
