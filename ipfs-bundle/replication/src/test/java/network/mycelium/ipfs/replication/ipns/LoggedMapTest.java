package network.mycelium.ipfs.replication.ipns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoggedMapTest {
    /// Puts `a` and `b`, and removes `a`.
    private static final List<String> STORED = List.of("0a060a0161120101", "0a060a0162120102", "0a030a0161");

    private TestStores stores;
    private Log log;

    @BeforeEach
    void open(@TempDir Path directory) {
        stores = TestStores.in(directory, "test");
        log = stores.stores().log("map", Log.Options.DEFAULT);
    }

    @AfterEach
    void close() {
        stores.close();
    }

    @Test
    void writes_the_records_of_earlier_releases() throws IOException {
        var map = new LoggedMap(log);
        map.put("a", new byte[] {1});
        map.put("b", new byte[] {2});
        map.remove("a");

        assertThat(log.records().map(HexFormat.of()::formatHex)).isEqualTo(STORED);
    }

    @Test
    void reads_the_records_of_earlier_releases() {
        log.append(STORED.stream().map(HexFormat.of()::parseHex).toList());

        assertThat(new LoggedMap(log).all()).containsOnlyKeys("b").containsEntry("b", new byte[] {2});
    }

    @Test
    void a_snapshot_has_one_record_for_each_key() throws IOException {
        var map = new LoggedMap(log);
        map.put("a", new byte[] {1});
        map.put("b", new byte[300_000]);
        map.put("b", new byte[] {2});

        assertThat(log.records().map(HexFormat.of()::formatHex)).isEqualTo(STORED.subList(0, 2));
    }
}
