package network.mycelium.storage.provider.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import network.mycelium.storage.provider.disk.PowerDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LogScrubTest {
    /// Each held what the other one waited for.
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void who_scrubs_and_who_truncates_get_on() throws Exception {
        try (var log = SegmentedLog.open(new PowerDisk(), 1 << 20, 1 << 14, new Random(1)::nextLong)) {
            for (int i = 0; i < 600; i++) {
                log.append(new byte[100]);
            }
            Thread other = Thread.ofPlatform().start(() -> {
                for (int i = 2; i < 500; i++) {
                    log.truncateBefore(i);
                }
            });
            while (other.isAlive()) {
                assertThat(log.scrub()).isEmpty();
            }
            assertThat(log.first()).isEqualTo(499);
        }
    }
}
