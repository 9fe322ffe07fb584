package network.mycelium.libp2p.provider.addresses;

import static network.mycelium.libp2p.provider.addresses.Observations.KEPT;
import static network.mycelium.libp2p.provider.addresses.Observations.WITNESSES;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.libp2p.AddressManager.Observed;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.limits.Origin;
import org.junit.jupiter.api.Test;

class ObservationsTest {
    private static final Multiaddr ROUTER = Multiaddr.parse("/ip4/192.0.2.1/tcp/4001");
    private static final Multiaddr OTHER = Multiaddr.parse("/ip4/192.0.2.2/tcp/4001");

    private final Observations observations = new Observations();

    private static Origin origin(int number) {
        return Origin.of(Multiaddr.parse("/ip4/198.51.100." + number + "/tcp/1"));
    }

    private void tell(int from, int to, Multiaddr address) {
        for (int i = from; i < to; i++) {
            observations.told(i, origin(i), address);
        }
    }

    @Test
    void an_address_is_confirmed_by_enough_peers_of_different_networks() {
        tell(1, WITNESSES, ROUTER);
        assertThat(observations.all(0)).containsExactly(new Observed(ROUTER, WITNESSES - 1, false));
        for (int i = 100; i < 200; i++) {
            observations.told(i, origin(1), ROUTER);
        }
        assertThat(observations.all(0)).containsExactly(new Observed(ROUTER, WITNESSES - 1, false));
        tell(WITNESSES, WITNESSES + 1, ROUTER);
        assertThat(observations.all(0)).containsExactly(new Observed(ROUTER, WITNESSES, true));
    }

    @Test
    void each_connection_has_one_word() {
        tell(1, WITNESSES + 1, ROUTER);
        tell(1, WITNESSES + 1, OTHER);
        assertThat(observations.all(0)).containsExactly(new Observed(OTHER, WITNESSES, true));
    }

    @Test
    void a_confirmed_address_stays_for_a_while_after_its_last_witness_left() {
        tell(1, WITNESSES + 1, ROUTER);
        observations.all(0);
        for (int i = 1; i < WITNESSES; i++) {
            observations.ended(i);
        }
        long later = 3 * KEPT.toNanos();
        assertThat(observations.all(later)).containsExactly(new Observed(ROUTER, 1, true));
        observations.ended(WITNESSES);
        assertThat(observations.all(later + KEPT.toNanos())).containsExactly(new Observed(ROUTER, 0, true));
        assertThat(observations.all(later + KEPT.toNanos() + 1)).isEmpty();
    }
}
