package network.mycelium.spores.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Result.Done;
import org.junit.jupiter.api.Test;

class StoreLimitsTest {
    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private final Store store = new Store(Store.Limits.DEFAULT);
    private final long session = ((Done) store.apply(new Open(1_000))).revision();
    private long sequence;

    private Done run(Transaction transaction) {
        return (Done) store.apply(new Commit(session, ++sequence, sequence, transaction));
    }

    private void expiring(String key, Instant deadline) {
        run(Transaction.of(Put.text(key, "1"), Expiry.of(key, deadline)));
    }

    private List<String> keys() {
        return store.get(new Range("", SystemKeys.ALL.to()), 10_000).stream()
                .map(KeyValue::key)
                .toList();
    }

    @Test
    void the_history_of_one_large_key_is_limited_in_bytes() {
        for (int i = 0; i < 100; i++) {
            run(Transaction.of(new Put("large", new byte[1_000_000], false)));
        }
        assertThat(store.since(84, Range.of("large")).orElseThrow()).hasSize(16);
        assertThat(store.since(83, Range.of("large"))).isEmpty();
    }

    @Test
    void a_key_expires_at_its_deadline_unless_it_was_written_again() {
        expiring("due", NOON);
        expiring("later", NOON.plusMillis(1));
        expiring("rewritten", NOON);
        run(Transaction.of(Put.text("rewritten", "2")));
        expiring("deleted", NOON.plusSeconds(9));
        run(Transaction.of(new Delete(Range.of("deleted"))));

        Expiry.due(store, NOON, 10).forEach(this::run);

        assertThat(keys()).containsExactly("later", "rewritten", SystemKeys.EXPIRY + "later");
    }

    @Test
    void a_key_that_is_renewed_while_the_leader_expires_it_stays() {
        expiring("lease", NOON);
        List<Transaction> due = Expiry.due(store, NOON, 10);
        expiring("lease", NOON.plusSeconds(9));
        due.forEach(this::run);
        assertThat(keys()).containsExactly("lease", SystemKeys.EXPIRY + "lease");
    }

    @Test
    void many_keys_expire_in_transactions_that_the_store_takes() {
        run(Transaction.of(Expiry.of("absent", NOON)));
        for (int i = 0; i < 1_000; i++) {
            expiring("key" + i, NOON);
        }
        assertThat(Expiry.due(store, NOON, 3)).hasSize(3);
        Expiry.due(store, NOON, 100).forEach(this::run);
        assertThat(keys()).isEmpty();
    }
}
