package network.mycelium.libp2p.provider.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.api.Test;

class PeerAddressesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final PeerAddresses addresses = new PeerAddresses();

    private static Multiaddr at(int port) {
        return Multiaddr.parse("/ip4/192.0.2.1/tcp/" + port);
    }

    private static List<Multiaddr> at(int from, int to) {
        return IntStream.range(from, to).mapToObj(PeerAddressesTest::at).toList();
    }

    private List<Multiaddr> known(Instant now) {
        return addresses.known(now).stream().map(KnownAddress::address).toList();
    }

    @Test
    void the_peers_own_word_comes_first_then_where_it_was_reached_then_hearsay() {
        addresses.found(at(1, 3), NOW, MINUTE);
        addresses.reached(at(3), NOW);
        addresses.told(List.of(at(5), at(4)));
        assertThat(known(NOW)).containsExactly(at(5), at(4), at(3), at(1), at(2));
    }

    @Test
    void what_a_peer_tells_replaces_what_it_told_and_nothing_else() {
        addresses.reached(at(1), NOW);
        addresses.told(at(2, 4));
        addresses.reached(at(2), NOW);
        addresses.told(at(7, 8));
        assertThat(known(NOW)).containsExactly(at(7), at(1));
    }

    @Test
    void hearsay_holds_as_long_as_was_said_and_the_peers_word_for_good() {
        addresses.told(at(1, 2));
        addresses.found(at(2, 3), NOW, MINUTE);
        addresses.reached(at(3), NOW);
        assertThat(known(NOW.plus(MINUTE))).contains(at(2));
        assertThat(known(NOW.plus(MINUTE).plusNanos(1))).containsExactly(at(1), at(3));
        assertThat(known(NOW.plus(PeerAddresses.REACHED_TTL).plusNanos(1))).containsExactly(at(1));
    }

    @Test
    void hearsay_that_is_heard_again_holds_anew() {
        addresses.found(at(1, 2), NOW, MINUTE);
        addresses.found(at(1, 2), NOW.plus(MINUTE), MINUTE);
        assertThat(known(NOW.plus(MINUTE).plus(MINUTE))).containsExactly(at(1));
    }

    @Test
    void who_knows_better_displaces_who_knows_worse_and_never_the_other_way() {
        addresses.found(at(1, 100), NOW, MINUTE);
        assertThat(known(NOW)).hasSize(PeerAddresses.MAX);
        addresses.reached(at(1000), NOW);
        addresses.told(at(2000, 2100));
        assertThat(known(NOW)).isEqualTo(at(2000, 2000 + PeerAddresses.MAX));
        addresses.found(at(1, 100), NOW, MINUTE);
        addresses.reached(at(1000), NOW);
        assertThat(known(NOW)).isEqualTo(at(2000, 2000 + PeerAddresses.MAX));
    }

    @Test
    void an_address_is_kept_without_the_peer_at_its_end() {
        addresses.told(List.of(
                Multiaddr.parse("/ip4/192.0.2.1/tcp/1/p2p/12D3KooWEKueEnDnHZ93nQ5tgTH6yMu96Jc3ALtHmQrkzWorWeA5")));
        assertThat(known(NOW)).containsExactly(at(1));
    }
}
