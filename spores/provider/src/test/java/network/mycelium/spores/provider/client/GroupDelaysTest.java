package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class GroupDelaysTest {
    private Duration electionTimeout = Duration.ofMillis(750);
    private long now;
    private final GroupDelays delays = new GroupDelays(() -> electionTimeout, () -> now);

    @Test
    void a_fast_group_lengthens_nothing() {
        delays.responded(Duration.ofMillis(5));
        delays.responded(Duration.ofMillis(600));
        assertThat(delays.lease()).isZero();
        assertThat(delays.attempt(0)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void a_slow_response_lengthens_attempts_and_leases_for_a_while() {
        delays.responded(Duration.ofMillis(5));
        delays.responded(Duration.ofSeconds(3));
        assertThat(delays.attempt(0)).isGreaterThan(Duration.ofSeconds(3));
        assertThat(delays.lease()).isGreaterThan(Duration.ofSeconds(15));
        for (int minute = 0; minute < 30; minute++) {
            now += 60_000;
            delays.responded(Duration.ofMillis(5));
        }
        assertThat(delays.lease()).isZero();
    }

    @Test
    void leases_follow_the_election_timeout_up_to_a_limit() {
        electionTimeout = Duration.ofSeconds(6);
        assertThat(delays.lease()).isGreaterThan(Duration.ofSeconds(15));
        electionTimeout = Duration.ofMinutes(1);
        assertThat(delays.lease()).isEqualTo(Duration.ofSeconds(45));
    }
}
