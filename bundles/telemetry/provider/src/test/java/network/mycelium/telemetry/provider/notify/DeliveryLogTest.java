package network.mycelium.telemetry.provider.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.core.wire.DeliveryAlert;
import network.mycelium.telemetry.core.wire.DeliveryRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeliveryLogTest {
    /// At 3 ms: queues the groups `a` and `b` for the channel `c`, and ends `a`.
    private static final List<String> STORED =
            List.of("08061201631a01612a021801", "08061201631a01622a021801", "08061201631a0161");

    private TestStores stores;
    private Log log;

    @BeforeEach
    void open(@TempDir Path directory) {
        stores = TestStores.in(directory, "test");
        log = stores.stores().log(DeliveryLog.NAME, Log.Options.DEFAULT);
    }

    @AfterEach
    void close() {
        stores.close();
    }

    private DeliveryLog deliveries() {
        return new DeliveryLog(stores.stores(), () -> Instant.ofEpochMilli(3));
    }

    private static DeliveryRecord queued(String group) {
        return DeliveryRecord.newBuilder()
                .setChannel("c")
                .setGroupKey(group)
                .addAlerts(DeliveryAlert.newBuilder().setFiring(true))
                .build();
    }

    @Test
    void writes_the_records_of_earlier_releases() {
        DeliveryLog deliveries = deliveries();
        deliveries.restore();
        deliveries.put(queued("a"));
        deliveries.put(queued("b"));
        deliveries.remove("c", "a");

        assertThat(log.records().map(HexFormat.of()::formatHex)).isEqualTo(STORED);
    }

    @Test
    void reads_the_records_of_earlier_releases() {
        log.append(STORED.stream().map(HexFormat.of()::parseHex).toList());

        assertThat(deliveries().restore())
                .isEqualTo(new DeliveryLog.Contents(
                        List.of(queued("b").toBuilder().setTime(3).build()), 3));
    }
}
