package network.mycelium.spores.core.home;

import static network.mycelium.spores.core.latent.Signers.peer;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.home.Homes.Source;
import network.mycelium.spores.core.latent.Signers;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class HomesTest {
    private final Homes homes = new Homes();

    /// Asks as a client does.
    ///
    /// @return how many packets it took; less than 0 if nobody answered
    private int ask(Set<PeerId> living, long now) {
        int asked = 0;
        for (PeerId home : homes.next(now)) {
            asked++;
            if (living.contains(home)) {
                homes.answered(home);
                return asked;
            }
            homes.failed(home, now);
        }
        homes.allFailed(now);
        return -asked;
    }

    @Test
    void who_answered_comes_first_then_semi_nodes_then_the_seeds_then_the_digest_then_all() {
        homes.known(Source.HEARD, Signers.peers(9));
        homes.known(Source.LATENT, List.of(peer(6)));
        homes.known(Source.SEED, List.of(peer(8)));
        homes.known(Source.RHIZOMORPH, List.of(peer(7)));
        assertThat(homes.next(0)).containsExactly(peer(7), peer(8), peer(6));
        homes.answered(peer(5));
        assertThat(homes.next(0)).containsExactly(peer(5), peer(7), peer(8));
        assertThat(homes.source(peer(5))).isEqualTo(Source.CACHED);
        assertThat(homes.source(peer(8))).isEqualTo(Source.SEED);
    }

    @Test
    void no_question_fails_while_one_of_three_homes_lives_whichever_dies() {
        long seed = Seeds.first();
        var random = new Random(seed);
        homes.known(Source.LATENT, Signers.peers(3));
        for (long now = 1; now < 10_000_000; now += 5_000) {
            Set<PeerId> living = new HashSet<>(Signers.peers(3));
            living.remove(peer(random.nextInt(3)));
            living.remove(peer(random.nextInt(3)));
            assertThat(ask(living, now)).isBetween(1, Homes.TRIES);
        }
    }

    @Test
    void who_failed_comes_last_for_half_a_minute() {
        homes.known(Source.LATENT, Signers.peers(5));
        homes.failed(peer(0), 1_000);
        homes.failed(peer(1), 2_000);
        assertThat(homes.next(3_000)).containsExactly(peer(2), peer(3), peer(4));
        assertThat(homes.next(40_000)).containsExactly(peer(0), peer(1), peer(2));
    }

    @Test
    void when_all_addresses_changed_the_seed_brings_it_back() {
        homes.known(Source.LATENT, Signers.peers(3));
        assertThat(ask(Set.of(peer(20)), 1)).isNegative();
        homes.known(Source.SEED, List.of(peer(20)));
        assertThat(ask(Set.of(peer(20)), 2_000)).isPositive();
        assertThat(homes.next(2_001)).startsWith(peer(20));
    }

    @Test
    void an_isolated_client_sends_less_than_a_packet_a_second_after_ten_minutes_and_asks_when_a_member_comes() {
        homes.known(Source.LATENT, Signers.peers(5));
        int packets = 0;
        for (long now = 1; now < 1_200_000; now += 100) {
            int asked = homes.next(now).isEmpty() ? 0 : -ask(Set.of(), now);
            packets += now > 600_000 ? asked : 0;
        }
        assertThat(packets).isBetween(1, 60);
        homes.connected();
        assertThat(homes.next(1_200_000)).isNotEmpty();
    }
}
