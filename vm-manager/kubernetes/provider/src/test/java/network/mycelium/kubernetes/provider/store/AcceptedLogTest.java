package network.mycelium.kubernetes.provider.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceptedLogTest {
    /// Records `a` and `b`, and forgets `a`.
    private static final List<String> STORED = List.of("0a016110071a0101", "0a016210081a0102", "0a016110001a00");

    private TestStores stores;
    private Log log;

    @BeforeEach
    void open(@TempDir Path directory) {
        stores = TestStores.in(directory, "test");
        log = stores.stores().log("accepted", Log.Options.DEFAULT);
    }

    @AfterEach
    void close() {
        stores.close();
    }

    private List<String> load() {
        List<String> entries = new ArrayList<>();
        new AcceptedLog(log)
                .load(entry -> entries.add("%s %d %s"
                        .formatted(entry.key(), entry.version(), HexFormat.of().formatHex(entry.envelope()))));
        return entries;
    }

    @Test
    void writes_the_records_of_earlier_releases() {
        var accepted = new AcceptedLog(log);
        accepted.record("a", 7, new byte[] {1});
        accepted.record("b", 8, new byte[] {2});
        accepted.flush();
        accepted.forget("a");
        accepted.flush();

        assertThat(log.records().map(HexFormat.of()::formatHex)).isEqualTo(STORED);
    }

    @Test
    void reads_the_records_of_earlier_releases() {
        log.append(STORED.stream().map(HexFormat.of()::parseHex).toList());

        assertThat(load()).containsExactly("b 8 02");
    }

    @Test
    void a_snapshot_has_the_last_value_of_each_key() {
        var accepted = new AcceptedLog(log);
        accepted.record("a", 7, new byte[] {1});
        accepted.record("b", 1, new byte[1 << 20]);
        accepted.record("c", 2, new byte[1 << 20]);
        accepted.flush();
        accepted.record("b", 8, new byte[] {2});
        accepted.forget("c");
        accepted.flush();

        assertThat(log.records().map(HexFormat.of()::formatHex)).isEqualTo(STORED.subList(0, 2));
    }

    @Test
    void a_damaged_record_drops_all_values() {
        log.append(List.of(HexFormat.of().parseHex(STORED.getFirst()), new byte[] {10, 100}));

        assertThat(load()).isEmpty();
        assertThat(log.records()).isEmpty();
    }
}
