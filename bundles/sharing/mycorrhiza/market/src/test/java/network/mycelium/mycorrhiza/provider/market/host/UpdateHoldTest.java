package network.mycelium.mycorrhiza.provider.market.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class UpdateHoldTest {
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final UpdateHold hold = new UpdateHold(() -> now);

    @Test
    void running_jobs_delay_an_update_for_a_limited_time() {
        assertThat(hold.objection("weather", 1)).isEmpty();
        assertThat(hold.isDraining()).isFalse();
        for (long second = 0; second < UpdateHold.LONGEST.toSeconds(); second++, now = now.plusSeconds(1)) {
            assertThat(hold.objection("core", 1)).isPresent();
        }
        assertThat(hold.objection("core", 1)).isEmpty();
        assertThat(hold.isDraining()).isTrue();
        now = now.plusSeconds(10);
        assertThat(hold.isDraining()).isFalse();
        assertThat(hold.objection("market", 0)).isEmpty();
    }
}
