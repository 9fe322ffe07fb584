package network.mycelium.itests.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final OptionalInt REPLICATED = OptionalInt.empty();

    private final Ledger ledger = new Ledger();

    @Test
    void only_an_acknowledged_write_can_be_missing() throws Exception {
        ledger.acknowledge(1, REPLICATED);
        ledger.acknowledge(4, REPLICATED);

        assertThat(ledger.missing(() -> Set.of(1L, 2L))).containsExactly(4L);
    }

    @Test
    void a_write_that_is_acknowledged_during_the_read_is_not_missing() throws Exception {
        assertThat(ledger.missing(() -> {
                    ledger.acknowledge(1, REPLICATED);
                    return Set.of();
                }))
                .isEmpty();
    }

    @Test
    void a_snapshot_excuses_only_later_writes_whose_only_copy_was_on_that_disk() throws Exception {
        ledger.acknowledge(1, OptionalInt.of(2));
        long snapshot = ledger.latest();
        ledger.acknowledge(2, OptionalInt.of(2));
        ledger.acknowledge(3, OptionalInt.of(1));
        ledger.acknowledge(4, REPLICATED);

        ledger.writeOff(2, snapshot);

        assertThat(ledger.missing(Set::of)).containsExactly(1L, 3L, 4L);
    }

    @Test
    void a_reported_loss_is_not_missing_again() throws Exception {
        ledger.acknowledge(1, REPLICATED);

        ledger.writeOff(ledger.missing(Set::of));

        assertThat(ledger.missing(Set::of)).isEmpty();
        assertThat(ledger.count()).isOne();
    }
}
