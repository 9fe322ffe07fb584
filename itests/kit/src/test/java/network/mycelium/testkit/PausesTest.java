package network.mycelium.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class PausesTest {
    @Test
    void what_lies_between_two_looks_beyond_what_is_usual_is_a_pause() {
        try (var pauses = new Pauses(0)) {
            assertThat(pauses.look(Duration.ofMillis(10).toNanos())).isZero();
            assertThat(pauses.look(Duration.ofMillis(25).toNanos())).isZero();
            assertThat(pauses.look(Duration.ofMillis(5_025).toNanos())).isEqualTo(Duration.ofMillis(4_980));
        }
    }

    @Test
    void time_in_which_the_machine_runs_counts() {
        try (var pauses = new Pauses()) {
            long begin = System.nanoTime();
            await().until(() -> pauses.since(begin).compareTo(Duration.ofMillis(50)) > 0);
            assertThat(pauses.since(begin)).isLessThanOrEqualTo(Duration.ofNanos(System.nanoTime() - begin));
        }
    }
}
