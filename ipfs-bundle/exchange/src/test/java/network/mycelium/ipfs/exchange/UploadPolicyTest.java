package network.mycelium.ipfs.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class UploadPolicyTest {
    @Test
    void bytes_beyond_the_burst_wait_for_the_rate() {
        long began = System.nanoTime();
        UploadPolicy policy = UploadPolicy.external((_, _) -> true, 1_000_000);

        policy.throttle(250_000);
        policy.throttle(100_000);

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(99));
    }
}
