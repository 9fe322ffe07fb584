package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.BundleContext;

class ScheduleChangeTest {
    private static final Map<String, String> KEYS = Map.of("B2_ACCOUNT_KEY", "k");
    private static final Target TARGET =
            new Target("b2:home", Map.of("B2_ACCOUNT_KEY", "k", Target.KEY_HINT, "1"), "nodes");
    private static final Schedule HOURLY = new Schedule(
            TARGET,
            Duration.ofHours(1),
            Duration.ofMinutes(90),
            Retention.parse("last=4,monthly=12"),
            "s",
            Instant.EPOCH);

    private static ScheduleChange change(Optional<Schedule> before, String options) {
        Command command = new BackupCommands(Fakes.of(BundleContext.class, Map.of("getProperty", _ -> "/")))
                .commands()
                .command("schedule");
        List<String> words = List.of(("TARGET --passphrase-file p " + options).split(" +"));
        return new ScheduleChange(before, Arguments.parse(command, words, InputStream.nullInputStream(), Path.of("/")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --create      | --every 1h --at 01:30 --keep last=4,daily=0,weekly=0,monthly=12
            --every 2m    | --every 2m --at 01:30 --keep last=4,daily=0,weekly=0,monthly=12
            --at 03:00    | --every 1h --at 03:00 --keep last=4,daily=0,weekly=0,monthly=12
            --keep last=9 | --every 1h --at 01:30 --keep last=9,daily=0,weekly=0,monthly=0
            """)
    void an_option_that_is_not_given_stays_also_after_unschedule(String options, String expected) {
        for (Schedule before : List.of(HOURLY, Schedule.parse(HOURLY.off().off().bytes()))) {
            Schedule next = change(Optional.of(before), options).next(TARGET, Instant.EPOCH);
            assertThat(next.options()).isEqualTo(expected);
            assertThat(next.series()).isEqualTo("s");
        }
    }

    @Test
    void the_defaults_apply_to_a_first_schedule_and_to_a_period_that_an_earlier_release_dropped() {
        assertThat(change(Optional.empty(), "").next(TARGET, Instant.EPOCH).options())
                .isEqualTo("--every 1d --at 03:00 --keep last=3,daily=7,weekly=4,monthly=0");
        Schedule stopped = Schedule.parse("""
                {"target": {"location": "/r", "environment": {}, "password": "p"}, "everyMillis": 0, "offsetMillis": 0,
                 "keep": "last=5,daily=0,weekly=0,monthly=0", "series": "s", "since": "2026-01-01T00:00:00Z"}""".getBytes(UTF_8));
        assertThat(change(Optional.of(stopped), "").next(TARGET, Instant.EPOCH).options())
                .isEqualTo("--every 1d --at 00:00 --keep last=5,daily=0,weekly=0,monthly=0");
    }

    @Test
    void the_credentials_stay_unless_others_are_given_or_the_target_is_another() {
        var same = new Target("b2:home", Map.of(), "passphrase");
        var other = new Target("b2:other", Map.of(), "passphrase");

        assertThat(change(Optional.of(HOURLY), "").target(same)).isEqualTo(new Target("b2:home", KEYS, "passphrase"));
        assertThat(change(Optional.of(HOURLY), "--env-file e").target(same)).isEqualTo(same);
        assertThat(change(Optional.of(HOURLY), "").target(other)).isEqualTo(other);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            b2:home  | --every 2m    |
            b2:home  | --keep last=5 |
            b2:home  | --keep last=2 | 2 of the backups in b2:home, from 1970-01-01T00:00:02Z to 1970-01-01T00:00:03Z
            b2:other | --every 2m    | 2 of the backups in b2:other, from 1970-01-01T00:00:00Z to 1970-01-01T00:00:01Z
            """)
    void only_the_backups_that_the_change_deletes_are_named(String location, String options, String expected) {
        List<Snapshot> all = new ArrayList<>();
        for (int second = 0; second < 6; second++) {
            for (String tag : List.of("item=c/v", "has=c/v")) {
                all.add(Snapshot.of(tag + second, "a", List.of("series=s", "node=a", "run=" + 1000 * second, tag)));
            }
        }

        assertThat(change(Optional.of(HOURLY), options)
                        .loss(new Target(location, Map.of(), "p"), new Catalog(all))
                        .map(text -> text.replaceFirst(".* deletes (.*)\\.", "$1")))
                .isEqualTo(Optional.ofNullable(expected));
    }
}
