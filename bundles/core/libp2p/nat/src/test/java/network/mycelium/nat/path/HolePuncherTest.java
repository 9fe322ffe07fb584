package network.mycelium.nat.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.TestPeer;
import network.mycelium.nat.TestPeers;
import network.mycelium.nat.peer.Tasks;
import network.mycelium.nat.relay.CircuitTransport;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The responding side against a scripted peer. `NatTraversalIT` punches through routers.
class HolePuncherTest {
    @RegisterExtension
    final TestPeers peers = new TestPeers();

    private final Tasks tasks = new Tasks();
    private TestPeer leader;
    private TestPeer responder;
    private HolePuncher puncher;
    private Connection relayed;

    @BeforeEach
    void connect() throws Exception {
        TestPeer relay = peers.add().startRelay();
        leader = peers.add().listening().startBehind(relay.address());
        responder = peers.add();
        responder.host().addTransport(new CircuitTransport(responder.host(), _ -> false));
        responder.host().connect(relay.address());
        var inbound = new LinkedBlockingQueue<Connection>();
        leader.host().listen(new ConnectionListener() {
            @Override
            public void connected(Connection connection) {
                if (connection.relayed()) {
                    inbound.add(connection);
                }
            }
        });
        responder
                .host()
                .dial(leader.id(), leader.host().addresses().getLast(), DialMode.NEW_PORT, Duration.ofMinutes(1));
        relayed = inbound.take();
        puncher = new HolePuncher(responder.host(), responder.own().addresses(), tasks);
        responder.host().listen(puncher);
        // Under another name, so that the leader's own component starts nothing.
        responder.host().handle("/scripted", puncher);
    }

    @AfterEach
    void stop() {
        tasks.close();
    }

    @Test
    void after_the_sync_the_responder_dials_from_its_listening_port_as_the_client() throws Exception {
        // The leader's component would otherwise dial the new address itself.
        leader.own().addGate(new ConnectionGate() {
            @Override
            public Optional<String> refuseAddress(Optional<PeerId> peer, Multiaddr address) {
                return peer.filter(responder.id()::equals).map(_ -> "the test dials");
            }
        });
        responder.listening();
        try (Stream stream = relayed.open("/scripted")) {
            new PunchMessage(PunchMessage.CONNECT, leader.host().addresses()).write(stream);
            assertThat(PunchMessage.read(stream, PunchMessage.CONNECT).addresses())
                    .isEqualTo(responder.host().addresses());
            new PunchMessage(PunchMessage.SYNC, List.of()).write(stream);
        }

        await().until(() -> puncher.successes() == 1);
        Connection direct = responder.host().connection(leader.id()).orElseThrow();
        assertThat(puncher.isPunched(direct)).isTrue();
        assertThat(direct.outbound()).isTrue();
        assertThat(direct.local()).isEqualTo(responder.address().withoutPeer());
    }

    @Test
    void malformed_misordered_and_empty_messages_reset_the_stream_and_keep_the_connection() throws Exception {
        for (byte[] message :
                List.of(new byte[] {0x12, 0x7f}, new byte[] {0x08, (byte) 0xac, 0x02}, new byte[] {0x08, 100})) {
            try (Stream stream = relayed.open("/scripted")) {
                Delimited.write(stream, message);
                assertThatThrownBy(() -> PunchMessage.read(stream, PunchMessage.CONNECT))
                        .isInstanceOf(IOException.class);
            }
        }
        assertThat(TestPeer.echo(relayed, new byte[] {1})).containsExactly(1);
    }
}
