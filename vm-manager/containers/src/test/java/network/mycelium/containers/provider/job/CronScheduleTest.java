package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CronScheduleTest {
    private static List<String> next(String expression, String zone, String from, int count) {
        var schedule = new CronSchedule(expression, ZoneId.of(zone));
        return Stream.iterate(schedule.next(OffsetDateTime.parse(from).toInstant()), schedule::next)
                .limit(count)
                .map(each -> each.atZone(ZoneId.of(zone)).toOffsetDateTime().toString())
                .toList();
    }

    @Test
    void a_time_that_daylight_saving_skips_fires_at_the_end_of_the_gap() {
        assertThat(next("15,30 2 * * *", "Europe/Berlin", "2026-03-28T12:00+01:00", 2))
                .containsExactly("2026-03-29T03:00+02:00", "2026-03-30T02:15+02:00");
        assertThat(next("@daily", "America/Santiago", "2024-09-07T12:00-04:00", 2))
                .containsExactly("2024-09-08T01:00-03:00", "2024-09-09T00:00-03:00");
    }

    @Test
    void a_time_that_daylight_saving_repeats_fires_once() {
        assertThat(next("30 2 * * *", "Europe/Berlin", "2026-10-24T12:00+02:00", 2))
                .containsExactly("2026-10-25T02:30+02:00", "2026-10-26T02:30+01:00");
        assertThat(next("30 2 * * *", "Europe/Berlin", "2026-10-25T02:10+01:00", 1))
                .containsExactly("2026-10-26T02:30+01:00");
    }

    @Test
    void a_schedule_for_every_hour_keeps_its_interval() {
        assertThat(next("@hourly", "Europe/Berlin", "2026-10-25T01:30+02:00", 3))
                .containsExactly("2026-10-25T02:00+02:00", "2026-10-25T02:00+01:00", "2026-10-25T03:00+01:00");
        assertThat(next("*/30 * * * *", "Europe/Berlin", "2026-03-29T01:00+01:00", 3))
                .containsExactly("2026-03-29T01:30+01:00", "2026-03-29T03:00+02:00", "2026-03-29T03:30+02:00");
    }

    @Test
    void days_are_read_as_cron_reads_them() {
        assertThat(next("0 0 13 * FRI", "UTC", "2026-01-05T00:00Z", 3))
                .containsExactly("2026-01-09T00:00Z", "2026-01-13T00:00Z", "2026-01-16T00:00Z");
        assertThat(next("0 0 29 2 *", "UTC", "2026-01-01T00:00Z", 1)).containsExactly("2028-02-29T00:00Z");
        assertThat(next("0 9 * * 1-5", "UTC", "2026-01-09T09:00Z", 1)).containsExactly("2026-01-12T09:00Z");
        for (String sunday : List.of("0 0 * * 0", "0 0 * * 7", "0 0 * * sun", "@weekly")) {
            assertThat(next(sunday, "UTC", "2026-01-05T00:00Z", 1)).as(sunday).containsExactly("2026-01-11T00:00Z");
        }
    }

    @Test
    void the_latest_instant_is_found_after_years() {
        var schedule = new CronSchedule("* * * * *", ZoneOffset.UTC);
        Instant minute = Instant.parse("2026-05-05T10:07:00Z");
        assertThat(schedule.latest(Instant.EPOCH, minute.plusSeconds(59))).contains(minute);
        assertThat(schedule.latest(Instant.EPOCH, minute)).contains(minute);
        assertThat(schedule.latest(minute, minute.plusSeconds(59))).isEmpty();
    }

    @Test
    void an_invalid_expression_is_refused() {
        for (String invalid : List.of(
                "* * * *",
                "61 * * * *",
                "0 0 30 2 *",
                "0 0 0 * * *",
                "@reboot",
                "*/0 * * * *",
                "a b c d e",
                "1- * * * *")) {
            assertThatThrownBy(() -> CronSchedule.check(invalid))
                    .as(invalid)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("job.schedule: \"" + invalid + "\" is invalid");
        }
    }
}
