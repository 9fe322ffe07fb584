package network.mycelium.nat.autonat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.autonat.AutoNatClient;
import network.mycelium.libp2p.core.autonat.AutoNatClient.Outcome;
import network.mycelium.libp2p.core.autonat.AutoNatClient.Result;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialData;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialDataRequest;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialRequest;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialResponse;
import network.mycelium.nat.TestPeer;
import network.mycelium.nat.TestPeers;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AutoNatTest {
    @RegisterExtension
    final TestPeers peers = new TestPeers();

    private final AutoNatClient client = new AutoNatClient(new Random(1));
    private TestPeer node;
    private TestPeer server;
    private Connection connection;
    private Multiaddr own;

    @BeforeEach
    void connect() throws IOException {
        node = peers.add().listening();
        node.host().handle(AutoNatMessage.DIAL_BACK, client);
        own = node.address().withoutPeer();
        server = peers.add().listening();
        connection = node.host().connect(server.address());
    }

    private void serve() {
        server.host().handle(AutoNatMessage.DIAL_REQUEST, new AutoNatServer(server.factory()));
    }

    /// A server that may not dial: it has no hosts to dial from.
    private void serveWithoutDialling() {
        server.host().handle(AutoNatMessage.DIAL_REQUEST, new AutoNatServer(null));
    }

    @Test
    void the_server_dials_the_first_address_that_it_accepts() throws Exception {
        serve();

        Result result = client.check(connection, List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/1/quic-v1"), own));

        assertThat(result).isEqualTo(new Result(Outcome.REACHABLE, Optional.of(own)));
    }

    @Test
    void a_port_of_another_node_is_unreachable() throws Exception {
        serve();
        Multiaddr other = peers.add().listening().address().withoutPeer();

        assertThat(client.check(connection, List.of(other)).outcome()).isEqualTo(Outcome.UNREACHABLE);
    }

    @Test
    void the_server_dials_no_name_and_no_private_address_but_the_callers() throws Exception {
        serveWithoutDialling();
        List<Multiaddr> others = List.of(
                Multiaddr.parse("/ip4/127.0.0.2/tcp/1"),
                Multiaddr.parse("/ip6/::1/tcp/1"),
                Multiaddr.parse("/dns4/localhost/tcp/1"));

        assertThat(client.check(connection, others).outcome()).isEqualTo(Outcome.REFUSED);
    }

    @Test
    void another_public_address_costs_dial_data_which_may_not_trickle() throws Exception {
        serveWithoutDialling();
        try (Stream stream = connection.open(AutoNatMessage.DIAL_REQUEST)) {
            new DialRequest(List.of(Multiaddr.parse("/ip4/192.0.2.1/tcp/1").bytes()), 1).write(stream);

            assertThat(((DialDataRequest) AutoNatMessage.read(stream)).bytes()).isBetween(30_000L, 100_000L);
            new DialData(1).write(stream);
            assertThatThrownBy(() -> AutoNatMessage.read(stream)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void a_peer_past_its_rate_is_rejected_and_others_are_served() throws Exception {
        serve();
        long status = 0;
        for (int i = 0; i < 3 * AutoNatServer.BURST_OF_PEER && status != DialResponse.REQUEST_REJECTED; i++) {
            try (Stream stream = connection.open(AutoNatMessage.DIAL_REQUEST)) {
                new DialRequest(List.of(), 1).write(stream);
                status = ((DialResponse) AutoNatMessage.read(stream)).status();
            }
        }
        assertThat(status).isEqualTo(DialResponse.REQUEST_REJECTED);

        TestPeer other = peers.add().listening();
        other.host().handle(AutoNatMessage.DIAL_BACK, client);
        assertThat(client.check(
                                other.host().connect(server.address()),
                                other.host().addresses())
                        .outcome())
                .isEqualTo(Outcome.REACHABLE);
    }

    @Test
    void the_client_pays_and_does_not_believe_a_success_without_its_nonce() throws Exception {
        server.host().handle(AutoNatMessage.DIAL_REQUEST, stream -> {
            AutoNatMessage.read(stream);
            new DialDataRequest(0, 30_000).write(stream);
            for (int paid = 0; paid < 30_000; ) {
                paid += ((DialData) AutoNatMessage.read(stream)).length();
            }
            new DialResponse(DialResponse.OK, 0, DialResponse.OK).write(stream);
        });

        assertThat(client.check(connection, List.of(own)).outcome()).isEqualTo(Outcome.REFUSED);
    }

    @Test
    void the_client_refuses_an_excessive_price_and_a_dial_back_that_it_did_not_request() throws Exception {
        server.host().handle(AutoNatMessage.DIAL_REQUEST, stream -> {
            AutoNatMessage.read(stream);
            new DialDataRequest(0, 100_001).write(stream);
        });
        assertThatThrownBy(() -> client.check(connection, List.of(own))).hasMessageContaining("unexpected");

        try (Stream stream = peers.add().host().connect(node.address()).open(AutoNatMessage.DIAL_BACK)) {
            Delimited.write(stream, new ProtoWriter().fixed64(1, 7).toBytes());
            assertThatThrownBy(() -> Delimited.read(stream.input(), 16)).isInstanceOf(IOException.class);
        }
    }
}
