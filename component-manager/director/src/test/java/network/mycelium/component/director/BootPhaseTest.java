package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.mycelium.component.Director.Stage;
import org.junit.jupiter.api.Test;

class BootPhaseTest {
    private final BootPhase phase = new BootPhase(() -> Duration.ofSeconds(30), () -> Duration.ofSeconds(1));

    private boolean hasHeard(int seconds, int heard, int members) {
        phase.look(Duration.ofSeconds(seconds), heard, members);
        return phase.hasHeard();
    }

    @Test
    void a_node_waits_for_the_others_until_it_takes_itself_for_alone() {
        assertThat(hasHeard(29, 1, 3)).isFalse();
        assertThat(phase.isSettled()).isFalse();
        assertThat(hasHeard(30, 1, 3)).isTrue();
    }

    @Test
    void who_has_heard_somebody_once_has_heard() {
        assertThat(hasHeard(1, 2, 3)).isTrue();
        assertThat(hasHeard(2, 1, 3)).isTrue();
    }

    @Test
    void the_only_member_waits_for_nobody_but_settles_like_all() {
        assertThat(hasHeard(0, 1, 1)).isTrue();
        assertThat(phase.stage()).isEqualTo(Stage.REGISTRATION);
        assertThat(phase.isSettled()).isFalse();
        assertThat(hasHeard((int) BootPhase.SETTLE.toSeconds(), 1, 1)).isTrue();
        assertThat(phase.isSettled()).isTrue();
    }

    @Test
    void a_slow_node_takes_nothing_over_from_the_member_that_it_reaches_second() {
        hasHeard(20, 2, 3);
        hasHeard(29, 2, 3);
        assertThat(phase.stage()).isEqualTo(Stage.REGISTRATION);

        hasHeard(30, 2, 3);
        assertThat(phase.isSettled()).isTrue();
    }

    @Test
    void a_node_that_hears_all_members_waits_for_no_more() {
        hasHeard(20, 3, 3);
        assertThat(phase.isSettled()).isTrue();
        hasHeard(21, 2, 3);
        assertThat(phase.isSettled()).isTrue();
    }
}
