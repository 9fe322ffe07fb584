package network.mycelium.identity.provider.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import network.mycelium.support.loop.ControlLoop;
import org.junit.jupiter.api.Test;

class SyncScheduleTest {
    private final SyncSchedule schedule = new SyncSchedule();

    private Stream<Duration> waits(boolean eco) {
        return Stream.generate(() -> schedule.next(eco)).limit(SyncSchedule.ACTIVE_ROUNDS);
    }

    @Test
    void a_member_syncs_often_after_its_start_and_after_each_change_also_if_it_saves_power() {
        assertThat(waits(false)).containsOnly(SyncSchedule.ACTIVE);
        assertThat(waits(false)).containsOnly(ControlLoop.RESTING);
        assertThat(waits(true)).containsOnly(SyncSchedule.ECO);

        schedule.unsettle();

        assertThat(waits(true)).containsOnly(SyncSchedule.ACTIVE);
    }
}
