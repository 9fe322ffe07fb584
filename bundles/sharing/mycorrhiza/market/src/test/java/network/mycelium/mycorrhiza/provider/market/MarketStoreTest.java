package network.mycelium.mycorrhiza.provider.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MarketStoreTest {
    /// A snapshot with `a` and the network; then puts `b`, and removes `a`.
    private static final List<String> STORED =
            List.of("08011201611a01011211666c61672f6e6574776f726b2f686f6d651a00", "1201621a0102", "220161");

    private final MemoryStores disk = new MemoryStores();

    private MarketStore open() {
        return new MarketStore(disk.stores, "home");
    }

    @Test
    void random_changes_survive_restarts_and_the_log_stays_small() {
        var random = new Random(1);
        Map<String, byte[]> expected = new HashMap<>();
        MarketStore store = open();
        for (int step = 1; step <= 3000; step++) {
            String key = "key" + random.nextInt(20);
            if (random.nextInt(3) == 0) {
                store.remove(key);
                expected.remove(key);
            } else {
                byte[] value = new byte[random.nextInt(3) * 1000];
                random.nextBytes(value);
                store.put(key, value);
                expected.put(key, value);
            }
            if (step % 5 == 0) {
                store.flush();
                assertThat(disk.records.values().stream()
                                .mapToInt(record -> record.length)
                                .sum())
                        .isLessThan(512 << 10);
            }
            if (step % 1500 == 0) {
                store = open();
                assertThat(store.load()).usingRecursiveComparison().isEqualTo(expected);
            }
        }
    }

    @Test
    void writes_the_records_of_earlier_releases() {
        MarketStore store = open();
        store.put("a", new byte[] {1});
        store.flush();
        store.put("b", new byte[] {2});
        store.flush();
        store.remove("a");
        store.flush();

        assertThat(disk.records.values().stream().map(HexFormat.of()::formatHex))
                .isEqualTo(STORED);
    }

    @Test
    void reads_the_records_of_earlier_releases() {
        STORED.forEach(record ->
                disk.records.put(disk.records.size() + 1L, HexFormat.of().parseHex(record)));

        assertThat(open().load()).containsOnlyKeys("b").containsEntry("b", new byte[] {2});
    }

    @Test
    void a_failed_write_is_reported_and_repeated() {
        MarketStore store = open();
        store.flag("paused", true);
        disk.full = true;
        assertThatThrownBy(store::flush).hasMessageContaining("full");
        assertThat(store.problem()).contains("full");
        disk.full = false;
        store.flush();
        assertThat(store.problem()).isEmpty();
        assertThat(open().flag("paused")).isTrue();
    }

    @Test
    void a_corrupt_record_drops_the_offer_before_it() {
        MarketStore store = open();
        store.put("offer", new byte[] {1});
        store.flush();
        disk.records.put(2L, new byte[] {18, 100});
        assertThat(open().load()).isEmpty();
        assertThat(disk.records).isEmpty();
    }
}
