package network.mycelium.ipfs.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;

class NewPinsTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final Cid old = Cid.parse("bafkreihp7lkpyv2hszdr3t3udahrfrpq3tnancmrlht2w3nw6zhpd25xgy");
    private final Cid fresh = Cid.parse("bafkreiepmhqveicsgysdlalfrj2i4hghnz74bskfskhnri5zzmd2czoqku");
    private final NewPins pins = new NewPins();

    @Test
    void what_was_pinned_before_the_node_started_is_not_new() {
        assertThat(pins.contains(old, 0, 0)).isFalse();
        pins.observe(List.of(old), 0);
        assertThat(pins.contains(old, 1 << 30, 0)).isFalse();
    }

    @Test
    void a_pin_is_new_for_a_minute_and_for_as_long_as_a_slow_uplink_takes() {
        pins.observe(List.of(old), 0);
        assertThat(pins.contains(fresh, 0, 5 * MINUTE))
                .as("before the next look")
                .isTrue();
        pins.observe(List.of(old, fresh), 5 * MINUTE);
        pins.observe(List.of(old, fresh), 6 * MINUTE - 1);

        assertThat(pins.contains(fresh, 0, 6 * MINUTE - 1)).isTrue();
        assertThat(pins.contains(fresh, 0, 6 * MINUTE)).isFalse();
        assertThat(pins.contains(fresh, 4_000_000, 7 * MINUTE)).isTrue();
        assertThat(pins.contains(fresh, 4_000_000, 8 * MINUTE)).isFalse();
    }
}
