package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The fields of a schedule as crontab(5) and Kubernetes read them.
class CronFieldsTest {
    /// A Thursday.
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static String next(String expression, String format, int count) {
        var schedule = new CronSchedule(expression, ZoneOffset.UTC);
        return Stream.iterate(schedule.next(START), schedule::next)
                .limit(count)
                .map(DateTimeFormatter.ofPattern(format, Locale.ROOT).withZone(ZoneOffset.UTC)::format)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            */25 *      | 00:25 00:50 01:00 01:25
            10-30/10 *  | 00:10 00:20 00:30 01:10
            5/20 *      | 00:05 00:25 00:45 01:05
            59,1-2 *    | 00:01 00:02 00:59 01:01
            0 */7       | 07:00 14:00 21:00 00:00
            0 1-23/10,4 | 01:00 04:00 11:00 21:00
            05 08       | 08:05 08:05 08:05 08:05
            """)
    void a_step_starts_again_with_each_hour_and_each_day(String fields, String times) {
        assertThat(next(fields + " * * *", "HH:mm", 4)).isEqualTo(times);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            31 * *      | 01-31 03-31 05-31
            */15 * *    | 01-16 01-31 02-01
            29-31 2,4 * | 04-29 04-30 04-29
            1 */5 *     | 06-01 11-01 01-01
            1 jan,MAR * | 03-01 01-01 03-01
            1 NOV-DEC * | 11-01 12-01 11-01
            """)
    void a_day_that_a_month_lacks_is_skipped(String fields, String days) {
        assertThat(next("0 0 " + fields, "MM-dd", 3)).isEqualTo(days);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            0-6     | Fri Sat Sun Mon
            1-7     | Fri Sat Sun Mon
            0-7     | Fri Sat Sun Mon
            0-2     | Sun Mon Tue Sun
            6-7     | Sat Sun Sat Sun
            6,0     | Sat Sun Sat Sun
            MON-FRI | Fri Mon Tue Wed
            sun-tue | Sun Mon Tue Sun
            */2     | Sat Sun Tue Thu
            1-5/2   | Fri Mon Wed Fri
            0-6/3   | Sat Sun Wed Sat
            """)
    void the_week_starts_with_sunday_as_0_and_ends_with_it_as_7(String field, String days) {
        assertThat(next("0 0 * * " + field, "EEE", 4)).isEqualTo(days);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1-3 * MON  | 01-02 01-03 01-05
            31 2 MON   | 02-02 02-09 02-16
            1-31 * MON | 01-02 01-03 01-04
            15 * 0-6   | 01-02 01-03 01-04
            * 3 MON    | 03-02 03-09 03-16
            """)
    void a_restricted_day_and_a_restricted_weekday_each_suffice(String fields, String days) {
        assertThat(next("0 0 " + fields, "MM-dd", 3)).isEqualTo(days);
    }

    @ParameterizedTest
    @CsvSource({
        "@hourly, 2026-01-01 01",
        "@midnight, 2026-01-02 00",
        "@monthly, 2026-02-01 00",
        "@annually, 2027-01-01 00"
    })
    void a_name_stands_for_the_start_of_its_period(String name, String first) {
        assertThat(next(name, "uuuu-MM-dd HH", 1)).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "60 * * * *",
                "* 24 * * *",
                "* * 0 * *",
                "* * 32 * *",
                "* * * 0 *",
                "* * * 13 *",
                "* * * * 8",
                "* * L * *",
                "* * * * 1#2"
            })
    void a_value_outside_its_field_is_refused(String expression) {
        assertThatIllegalArgumentException().isThrownBy(() -> CronSchedule.check(expression));
    }
}
