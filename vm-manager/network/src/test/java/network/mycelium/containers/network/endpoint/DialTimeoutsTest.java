package network.mycelium.containers.network.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.mycelium.containers.network.EndpointPolicy;
import org.junit.jupiter.api.Test;

class DialTimeoutsTest {
    private static final Duration USUAL = EndpointSettings.of("a").dialLimit();

    private final DialTimeouts timeouts = new DialTimeouts(USUAL);

    @Test
    void the_default_retries_reach_a_node_that_takes_ten_seconds() {
        long now = 0;
        int retries = 0;
        for (long timeout; (timeout = timeouts.of("b", now).toMillis()) < 10_000; retries++) {
            now += timeout;
            timeouts.took("b", timeout, now);
            now += EndpointPolicy.DEFAULT.retryDelay().toMillis();
        }
        assertThat(retries).isBetween(1, EndpointPolicy.DEFAULT.retries());
        assertThat(timeouts.of("c", now)).isEqualTo(USUAL);
    }

    @Test
    void the_timeout_follows_a_slow_node_and_shrinks_when_it_is_fast_again() {
        timeouts.took("b", 1_800, 0);
        assertThat(timeouts.of("b", 0)).isGreaterThan(Duration.ofSeconds(3));
        for (long now = 0; now < 120_000; now += 1_000) {
            timeouts.took("b", 5, now);
        }
        assertThat(timeouts.of("b", 120_000)).isEqualTo(USUAL);
    }
}
