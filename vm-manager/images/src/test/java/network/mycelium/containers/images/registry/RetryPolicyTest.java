package network.mycelium.containers.images.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
    private static Optional<Duration> delay(int status, String retryAfter, int retries) {
        return RetryPolicy.delay(
                status, Optional.ofNullable(retryAfter), retries, Instant.parse("2026-03-02T10:00:00Z"));
    }

    @Test
    void the_registry_chooses_the_wait_in_seconds_or_by_a_date() {
        assertThat(delay(429, " 7", 0)).contains(Duration.ofSeconds(7));
        assertThat(delay(503, "Mon, 02 Mar 2026 10:00:12 GMT", 0)).contains(Duration.ofSeconds(12));
        assertThat(delay(503, "Mon, 02 Mar 2026 09:00:00 GMT", 0)).contains(Duration.ZERO);
    }

    @Test
    void without_a_valid_wait_the_backoff_grows() {
        assertThat(delay(502, null, 0)).contains(Duration.ofMillis(250));
        assertThat(delay(502, "soon", 2)).contains(Duration.ofSeconds(1));
    }

    @Test
    void a_refusal_a_long_wait_and_the_fourth_failure_are_final() {
        assertThat(delay(404, "1", 0)).isEmpty();
        assertThat(delay(429, "21600", 0)).isEmpty();
        assertThat(delay(429, "1", 3)).isEmpty();
    }
}
