package network.mycelium.identity.provider.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.InstantSource;
import network.mycelium.identity.provider.Keys;
import org.junit.jupiter.api.Test;

class ClocksTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final Clocks clocks = new Clocks(InstantSource.system());

    private void heard(int key, long ahead) {
        clocks.heard(Keys.envelopes(key).self(), System.currentTimeMillis() + ahead);
    }

    @Test
    void one_member_with_a_wrong_clock_changes_nothing_and_most_do() {
        assertThat(clocks.ahead()).isZero();
        heard(1, 0);
        heard(2, 0);
        heard(3, 100 * HOUR);
        assertThat(clocks.ahead()).isBetween(Duration.ofMinutes(-1), Duration.ofMinutes(1));
        heard(2, 3 * HOUR);
        assertThat(clocks.ahead()).isBetween(Duration.ofMinutes(-181), Duration.ofMinutes(-179));
        assertThat(clocks.now()).hasSize(3);
        clocks.forget(Keys.envelopes(3).self());
        assertThat(clocks.now()).hasSize(2);
    }

    @Test
    void one_wrong_clock_of_three_is_outvoted_in_either_direction() {
        heard(1, 0);
        for (long wrong : new long[] {100 * HOUR, -100 * HOUR}) {
            heard(2, wrong);
            assertThat(clocks.ahead()).isBetween(Duration.ofMinutes(-1), Duration.ofMinutes(1));
        }
    }
}
