package network.mycelium.support.rate;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private final TokenBucket bucket = new TokenBucket(2, 3, MILLISECONDS, 0);

    private static int drain(TokenBucket bucket, long now) {
        int taken = 0;
        while (bucket.tryTake(now)) {
            taken++;
        }
        return taken;
    }

    @Test
    void it_allows_a_burst_then_the_rate_and_saves_no_more_than_a_burst() {
        assertThat(drain(bucket, 0)).isEqualTo(3);
        assertThat(drain(bucket, 250)).isZero();
        assertThat(drain(bucket, 500)).isEqualTo(1);
        assertThat(drain(bucket, 60_000)).isEqualTo(3);
    }

    @Test
    void a_debt_delays_later_requests() {
        bucket.take(5, 0);
        assertThat(bucket.delay(0, 0)).isEqualTo(1_000);
        assertThat(bucket.delay(1, 0)).isEqualTo(1_500);
        assertThat(bucket.delay(100, 0)).isEqualTo(2_500);
        assertThat(bucket.delay(1, 1_500)).isZero();
    }

    @Test
    void a_clock_that_goes_back_neither_adds_nor_removes_tokens() {
        bucket.take(1, 10_000);
        assertThat(drain(bucket, 0)).isEqualTo(2);
    }

    @Test
    void nanoseconds_may_overflow() {
        long start = Long.MAX_VALUE - 5;
        var nanos = new TokenBucket(2, 3, NANOSECONDS, start);
        assertThat(drain(nanos, start)).isEqualTo(3);
        assertThat(drain(nanos, start + 1_000_000_000)).isEqualTo(2);
    }

    @Test
    void a_bucket_that_would_never_fill_is_refused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new TokenBucket(0, 1, MILLISECONDS, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new TokenBucket(1, 1, MINUTES, 0));
    }

    @Test
    void each_key_has_its_own_bucket_and_the_least_recently_used_is_dropped() {
        var buckets = new TokenBuckets<String>(2, 3, MILLISECONDS, 2);
        assertThat(drain(buckets.of("a", 0), 0)).isEqualTo(3);
        assertThat(drain(buckets.of("b", 0), 0)).isEqualTo(3);
        assertThat(drain(buckets.of("a", 0), 0)).isZero();
        assertThat(drain(buckets.of("c", 0), 0)).isEqualTo(3);
        assertThat(drain(buckets.of("a", 0), 0)).isZero();
        assertThat(drain(buckets.of("b", 0), 0)).isEqualTo(3);
    }
}
