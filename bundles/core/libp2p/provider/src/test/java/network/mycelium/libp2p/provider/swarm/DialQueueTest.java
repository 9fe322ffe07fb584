package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.api.Test;

class DialQueueTest {
    private static final Multiaddr PUBLIC = Multiaddr.parse("/ip4/192.0.2.7/tcp/1");
    private static final Multiaddr PRIVATE = Multiaddr.parse("/ip4/10.0.0.7/tcp/1");

    @Test
    void a_relay_waits_for_the_direct_addresses_to_fail() {
        var queue = new DialQueue(List.of(FakeRelay.ADDRESS, PUBLIC, PRIVATE));
        assertThat(queue.next(0, Duration.ZERO)).contains(PRIVATE);
        assertThat(queue.next(1, Duration.ZERO)).contains(PUBLIC);
        assertThat(queue.next(1, Duration.ZERO)).isEmpty();
        assertThat(queue.next(0, Duration.ZERO)).contains(FakeRelay.ADDRESS);
    }

    @Test
    void unique_local_and_shared_addresses_come_before_public_ones() {
        for (String near : List.of("/ip6/fd00::7/tcp/1", "/ip4/100.64.0.7/tcp/1")) {
            var queue = new DialQueue(List.of(PUBLIC, Multiaddr.parse(near)));
            assertThat(queue.next(0, Duration.ZERO)).contains(Multiaddr.parse(near));
        }
    }

    @Test
    void many_unanswered_addresses_do_not_keep_a_relay_from_being_tried() {
        List<Multiaddr> all = new ArrayList<>();
        IntStream.range(0, 50).forEach(i -> all.add(Multiaddr.parse("/ip4/10.0.0." + i + "/tcp/1")));
        all.add(FakeRelay.ADDRESS);
        var queue = new DialQueue(all);
        assertThat(queue.next(8, Duration.ZERO)).isEmpty();
        assertThat(queue.next(8, DialQueue.RELAY_DELAY)).contains(FakeRelay.ADDRESS);
    }

    @Test
    void the_addresses_of_names_are_limited() {
        Multiaddr name = Multiaddr.parse("/dns4/example.test/tcp/1");
        var queue = new DialQueue(List.of(name));
        queue.resolved(
                name,
                IntStream.range(0, 200)
                        .mapToObj(i -> Multiaddr.parse("/ip4/10.0.0." + i + "/tcp/1"))
                        .toList());
        assertThat(queue.all())
                .hasSize(96)
                .allMatch(address -> queue.source(address).equals(name));
    }
}
