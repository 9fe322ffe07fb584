package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerRouting;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.limits.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Peers whose addresses others know.
@Timeout(300)
class FindingTest {
    private static final Duration TTL = Duration.ofMinutes(1);
    private static final List<Multiaddr> NOBODY = List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/1"));

    @Test
    void a_peer_that_no_known_address_leads_to_is_looked_for() throws Exception {
        try (var two = new TwoSwarms()) {
            var asked = new AtomicInteger();
            assertThatThrownBy(() -> two.a.connect(two.b.id(), List.of())).hasMessageContaining("0 known");
            two.a.routers().add((PeerRouting) peer -> {
                asked.incrementAndGet();
                return peer.equals(two.b.id()) ? two.b.addresses() : List.of();
            });
            two.a.book().told(two.b.id(), NOBODY);
            assertThat(two.a.connect(two.b.id(), List.of()).isOpen()).isTrue();
            two.a.disconnect(two.b.id());
            await().until(() -> two.a.connections().isEmpty());
            assertThat(two.a.connect(two.b.id(), List.of()).isOpen()).isTrue();
            assertThat(asked).hasValue(1);
        }
    }

    @Test
    void a_peer_that_moved_is_looked_for_also_where_another_one_answers_in_its_place() throws Exception {
        try (var two = new TwoSwarms();
                var other = TwoSwarms.swarm(Settings.DEFAULT)) {
            other.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
            two.a.book().told(two.b.id(), other.addresses());
            two.a.routers().add((PeerRouting) peer -> two.b.addresses());
            assertThat(two.a.connect(two.b.id(), List.of()).isOpen()).isTrue();
        }
    }

    @Test
    void a_peer_that_was_found_is_dialled_while_there_are_few_connections_and_remembered_otherwise() throws Exception {
        Settings few = Settings.DEFAULT.with(new Limits(8, 100, 1 << 20), new Limits(8, 100, 1 << 20), 1, 4);
        try (var two = new TwoSwarms(few);
                var third = TwoSwarms.swarm(few)) {
            third.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
            two.a.discovery().found(two.a.id(), two.a.addresses(), TTL);
            two.a.discovery().found(two.b.id(), two.b.addresses(), TTL);
            await().until(() -> two.a.connection(two.b.id()).isPresent());

            PeerId id = third.id();
            two.a.discovery().found(id, third.addresses(), TTL);
            assertThat(two.a.peer(id).orElseThrow().addresses()).isEqualTo(third.addresses());
            assertThat(two.a.connections()).hasSize(1);
            two.a.tag(id, "wanted", 1);
            assertThat(two.a.connection(id)).isEmpty();
            two.a.discovery().found(id, third.addresses(), TTL);
            await().until(() -> two.a.connection(id).isPresent());
        }
    }
}
