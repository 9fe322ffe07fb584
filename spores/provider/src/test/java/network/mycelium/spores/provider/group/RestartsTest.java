package network.mycelium.spores.provider.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.spores.core.raft.membership.Configuration;
import org.junit.jupiter.api.Test;

class RestartsTest {
    private static final Configuration GROUP = Configuration.of("a", "b", "c");
    private static final Optional<Duration> LONG = Optional.of(Restarts.SETTLED);

    @Test
    void who_does_not_vote_may_always_stop() {
        assertThat(Restarts.objection("d", GROUP, List.of("a"), Optional.empty()))
                .isEmpty();
    }

    @Test
    void a_voter_stops_when_all_others_are_there_and_it_had_the_turn_for_a_while() {
        List<String> all = List.of("a", "b", "c");
        assertThat(Restarts.objection("a", GROUP, all, LONG)).isEmpty();
        assertThat(Restarts.objection("a", GROUP, all, Optional.of(Duration.ofSeconds(1))))
                .isPresent();
        assertThat(Restarts.objection("a", GROUP, all, Optional.empty()).orElseThrow())
                .contains("one at a time");
        assertThat(Restarts.objection("a", GROUP, List.of("a", "b"), LONG).orElseThrow())
                .contains("is unavailable");
    }
}
