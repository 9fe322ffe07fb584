package network.mycelium.spores.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ElectionTimeoutTest {
    private final ElectionTimeout timeout = new ElectionTimeout(RaftConfig.DEFAULT);

    private void beats(String leader, long term, long from, long until) {
        for (long now = from; now <= until; now += 250) {
            timeout.beat(leader, term, now);
        }
    }

    @Test
    void the_silence_of_a_leader_that_handed_over_is_no_delay() {
        beats("a", 1, 0, 10_000);
        beats("b", 2, 10_400, 13_000);
        timeout.heard("a", 3, 13_000);
        assertThat(timeout.measured(13_000)).isEqualTo(750);
    }

    @Test
    void the_silence_of_a_leader_that_was_replaced_and_returns_is_one() {
        beats("a", 1, 0, 10_000);
        beats("b", 2, 11_200, 12_000);
        timeout.heard("a", 2, 12_000);
        assertThat(timeout.measured(12_000)).isGreaterThan(2_000);
    }
}
