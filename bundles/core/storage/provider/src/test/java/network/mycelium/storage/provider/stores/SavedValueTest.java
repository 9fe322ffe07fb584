package network.mycelium.storage.provider.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.node.Fakes;
import network.mycelium.storage.Log;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedValueTest {
    @Test
    void a_value_that_the_disk_failed_to_read_is_not_overwritten(@TempDir Path directory) {
        try (var real = TestStores.in(directory, "telemetry")) {
            new SavedValue(real.stores(), "sensors", true).write(new byte[] {1});
            var failing = new AtomicBoolean(true);
            Fakes.Method log = arguments -> {
                if (failing.getAndSet(false)) {
                    throw new StorageException("too many open files", null);
                }
                return real.stores().log("sensors", (Log.Options) arguments.get(1));
            };
            Stores disk = Fakes.of(
                    Stores.class, Map.of("log", log, "close", _ -> real.stores().close("sensors")));
            var saved = new SavedValue(disk, "sensors", true);

            assertThat(saved.read(bytes -> bytes)).isEmpty();
            assertThatThrownBy(() -> saved.write(new byte[] {2})).hasMessageContaining("too many open files");
            assertThat(saved.read(bytes -> bytes[0])).contains((byte) 1);
        }
    }
}
