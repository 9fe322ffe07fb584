package network.mycelium.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Guessing is slow, for each address by itself.
class FailedAttemptsTest {
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
    private final FailedAttempts attempts = new FailedAttempts(now::get);

    @Test
    void an_address_has_some_and_then_one_more_each_time() {
        for (int i = 0; i < FailedAttempts.ALLOWED; i++) {
            assertThat(attempts.failed("a")).isZero();
        }
        assertThat(attempts.failed("a")).isEqualTo(FailedAttempts.AGAIN);
        assertThat(attempts.failed("b")).isZero();
        now.addAndGet(FailedAttempts.AGAIN.toNanos());
        assertThat(attempts.failed("a")).isZero();
        assertThat(attempts.failed("a")).isPositive();
        now.addAndGet(Duration.ofHours(1).toNanos());
        for (int i = 0; i < FailedAttempts.ALLOWED; i++) {
            assertThat(attempts.failed("a")).isZero();
        }
    }

    @Test
    void the_table_is_bounded() {
        for (int i = 0; i < 5000; i++) {
            attempts.failed("address " + i);
        }
        assertThat(attempts.addresses()).isEqualTo(1024);
    }
}
