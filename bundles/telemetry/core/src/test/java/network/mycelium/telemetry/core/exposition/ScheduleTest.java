package network.mycelium.telemetry.core.exposition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScheduleTest {
    private final Schedule schedule = new Schedule();

    @Test
    void the_first_reading_is_at_once_and_the_others_are_aligned() {
        assertThat(schedule.take(103_456, 10_000)).hasValue(103_456);
        assertThat(schedule.delay(103_500)).hasMillis(6_500);
        assertThat(schedule.take(109_999, 10_000)).isEmpty();
        assertThat(schedule.take(110_017, 10_000)).hasValue(110_000);
        assertThat(schedule.take(110_018, 10_000)).isEmpty();
        assertThat(schedule.take(127_000, 10_000)).hasValue(127_000);
        assertThat(schedule.take(130_400, 10_000)).hasValue(130_000);
    }

    @Test
    void a_new_interval_applies_at_once() {
        schedule.take(100_000, 60_000);
        assertThat(schedule.take(100_200, 1_000)).isEmpty();
        assertThat(schedule.take(101_003, 1_000)).hasValue(101_000);
    }

    @Test
    void readings_continue_when_the_clock_jumps() {
        schedule.take(9_000_000, 10_000);
        assertThat(schedule.delay(100_000)).hasMillis(20_000);
        assertThat(schedule.take(120_001, 10_000)).hasValue(120_000);
        assertThat(schedule.take(50_000_001, 10_000)).hasValue(50_000_000);
        assertThat(schedule.take(50_000_002, 10_000)).isEmpty();
    }
}
