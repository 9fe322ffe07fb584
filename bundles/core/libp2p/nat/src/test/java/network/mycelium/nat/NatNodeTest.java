package network.mycelium.nat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.autonat.Reachability.Verdict;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.relay.CircuitTransport;
import network.mycelium.nat.relay.RelayServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Whole nodes on loopback. `NatTraversalIT` has the routers.
class NatNodeTest {
    @RegisterExtension
    final TestPeers peers = new TestPeers();

    @Test
    void a_relay_carries_more_than_a_limited_relay_would() throws Exception {
        TestPeer relay = peers.add().startRelay();
        TestPeer hidden = peers.add().startBehind(relay.address());
        assertThat(hidden.host().addresses()).containsExactly(Addresses.circuit(relay.address(), relay.id()));

        Connection connection = peers.add().start().connectThrough(relay, hidden);
        byte[] data = new byte[1 << 20];
        new Random(1).nextBytes(data);

        assertThat(connection.relayed()).isTrue();
        assertThat(TestPeer.echo(connection, data)).isEqualTo(data);
        assertThat(relay.node().relay().bytes()).isGreaterThan(2L << 20);
        connection.close();
        await().until(() -> relay.node().relay().circuits() == 0);
    }

    @Test
    void a_member_becomes_a_relay_after_a_dial_back_and_a_node_without_a_network_does_not() throws Exception {
        TestPeer member = peers.add().listening().start();
        TestPeer loner = peers.add().withoutNetwork().listening().start();
        assertThat(member.host().protocols()).doesNotContain(RelayServer.HOP);

        member.host().connect(loner.address());

        await().until(() -> member.host().protocols().contains(RelayServer.HOP));
        await().until(() -> loner.node().reachability().verdict() == Verdict.REACHABLE);
        assertThat(loner.host().protocols()).doesNotContain(RelayServer.HOP, CircuitTransport.STOP);
        assertThat(member.host().protocols()).doesNotContain(CircuitTransport.STOP);
    }

    @Test
    void a_member_behind_nat_reserves_two_relays_and_replaces_a_lost_one() throws Exception {
        List<TestPeer> relays = List.of(
                peers.add().startRelay(), peers.add().startRelay(), peers.add().startRelay());
        TestPeer hidden = peers.add();
        // As from a port mapping. No server dials a private address other than the one that it sees.
        hidden.own().addresses().addCandidate(Multiaddr.parse("/ip4/127.0.0.9/tcp/4001"));
        hidden.start();
        for (TestPeer relay : relays) {
            hidden.host().connect(relay.address());
        }
        await().until(() -> relaysOf(hidden).size() == 2);

        PeerId lost = relaysOf(hidden).getFirst();
        relays.stream()
                .filter(r -> r.id().equals(lost))
                .findFirst()
                .orElseThrow()
                .close();

        await().until(() -> relaysOf(hidden).size() == 2 && !relaysOf(hidden).contains(lost));
    }

    private static List<PeerId> relaysOf(TestPeer peer) {
        return peer.host().addresses().stream()
                .flatMap(address -> Addresses.relay(address).stream())
                .toList();
    }

    @Test
    void a_reservation_returns_after_the_relay_has_restarted_its_component() throws Exception {
        TestPeer relay = peers.add().startRelay();
        TestPeer hidden = peers.add().startBehind(relay.address());

        relay.stopComponent();
        relay.start(NatSettings.Mode.ALWAYS, TestPeer.LIMITS);

        await().until(() -> relay.node().relay().reservations() == 1);
        assertThat(peers.add().start().connectThrough(relay, hidden).relayed()).isTrue();
    }

    @Test
    void a_relayed_connection_is_followed_by_a_direct_one_if_the_dialler_is_reachable() throws Exception {
        TestPeer relay = peers.add().startRelay();
        TestPeer hidden = peers.add().startBehind(relay.address());
        TestPeer open = peers.add().listening().start();

        open.connectThrough(relay, hidden);

        await().until(() -> !open.host().connection(hidden.id()).orElseThrow().relayed());
    }

    @Test
    @Tag("slow")
    void a_superseded_circuit_stays_until_its_streams_have_finished() throws Exception {
        TestPeer relay = peers.add().startRelay();
        TestPeer hidden = peers.add().startBehind(relay.address());
        TestPeer open = peers.add().start();
        Connection relayed = open.connectThrough(relay, hidden);
        Stream stream = relayed.open(TestPeer.ECHO);
        open.listening();
        await().until(() -> !open.host().connection(hidden.id()).orElseThrow().relayed());

        await().during(Duration.ofSeconds(4)).until(relayed::isOpen);
        stream.close();

        await().until(() -> !relayed.isOpen());
    }

    @Test
    @Tag("slow")
    void a_connection_moves_to_the_second_relay_when_the_first_falls_silent() throws Exception {
        TestPeer first = peers.add().startRelay();
        TestPeer second = peers.add().startRelay();
        try (var line = new BlackHole(first.address())) {
            TestPeer hidden = peers.add().startBehind(line.address(), second.address());
            TestPeer caller = peers.add().start();
            Connection old = caller.host()
                    .connect(Addresses.circuit(line.address(), first.id()).of(hidden.id()));
            await().until(() -> caller.host().peer(hidden.id()).orElseThrow().certified());

            line.drop();

            await().until(() ->
                    !old.isOpen() && caller.host().connection(hidden.id()).isPresent());
            Connection next = caller.host().connection(hidden.id()).orElseThrow();
            assertThat(Addresses.relay(next.remote())).contains(second.id());
            assertThat(TestPeer.echo(next, new byte[] {7})).containsExactly(7);
        }
    }

    @Test
    @Tag("slow")
    void a_node_whose_mapping_is_gone_dials_its_only_relay_again() throws Exception {
        TestPeer relay = peers.add().startRelay();
        try (var line = new BlackHole(relay.address())) {
            TestPeer hidden = peers.add().startBehind(line.address());
            TestPeer caller = peers.add().start();
            Connection circuit = caller.connectThrough(relay, hidden);
            Connection stale = hidden.host().connection(relay.id()).orElseThrow();
            var replaced = new AtomicBoolean();
            hidden.host().listen(new ConnectionListener() {
                @Override
                public void connected(Connection connection) {
                    replaced.compareAndSet(false, connection.peer().equals(relay.id()) && stale.isOpen());
                }
            });

            line.forget();

            await().until(() -> !stale.isOpen() && !circuit.isOpen());
            assertThat(replaced)
                    .as("a new connection before the old one was closed")
                    .isTrue();
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> TestPeer.echo(caller.connectThrough(relay, hidden), new byte[1]).length == 1);
        }
    }

    @Test
    void closing_the_component_leaves_nothing_on_the_host() throws Exception {
        TestPeer relay = peers.add().startRelay();
        TestPeer hidden = peers.add();
        Set<String> before = hidden.host().protocols();
        hidden.startBehind(relay.address());
        Connection connection = peers.add().start().connectThrough(relay, hidden);

        hidden.stopComponent();

        assertThat(hidden.host().protocols()).isEqualTo(before);
        assertThat(hidden.host().addresses()).isEmpty();
        await().until(() -> !connection.isOpen());
        assertThatThrownBy(() -> peers.add().start().connectThrough(relay, hidden))
                .hasMessageContaining("it cannot reach the peer");
    }
}
