package network.mycelium.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final Instant SET = Instant.parse("2026-03-02T12:00:00Z");
    private static final Target TARGET = new Target("rest:https://u:hidden@host/r", Map.of("B2_ACCOUNT_KEY", "k"), "p");
    private static final Schedule DAILY =
            new Schedule(TARGET, Duration.ofDays(1), Duration.ofHours(3), Retention.parse("last=2"), "s", SET);

    @Test
    void the_first_backup_is_due_at_once_and_the_next_at_its_time_of_day() {
        assertThat(DAILY.due(Instant.EPOCH)).isEqualTo(SET);
        assertThat(DAILY.due(SET)).isEqualTo("2026-03-03T03:00:00Z");
        assertThat(DAILY.due(Instant.parse("2026-03-03T03:00:00Z"))).isEqualTo("2026-03-04T03:00:00Z");
    }

    @Test
    void a_backup_is_overdue_one_period_after_it_was_due() {
        assertThat(DAILY.isOverdue(SET, Instant.parse("2026-03-04T02:59:00Z"))).isFalse();
        assertThat(DAILY.isOverdue(SET, Instant.parse("2026-03-04T03:01:00Z"))).isTrue();
        assertThat(DAILY.off().isOverdue(SET, Instant.MAX)).isFalse();
    }

    @Test
    void it_is_stored_whole_and_shown_without_secrets() {
        assertThat(Schedule.parse(DAILY.bytes())).isEqualTo(DAILY);
        assertThat(DAILY.toString()).doesNotContain("hidden", "B2_");
    }

    @Test
    void credentials_are_read_as_a_shell_writes_them_and_an_error_shows_none() {
        assertThat(Target.environment("# S3\nexport AWS_ACCESS_KEY_ID=\"a b\"\n\nAWS_SECRET_ACCESS_KEY=c=d\n"))
                .isEqualTo(Map.of("AWS_ACCESS_KEY_ID", "a b", "AWS_SECRET_ACCESS_KEY", "c=d"));
        for (String line : List.of("RESTIC_PASSWORD=hidden", "PATH=/hidden", "hidden")) {
            assertThatThrownBy(() -> Target.environment(line))
                    .hasMessageContaining("line 1")
                    .hasMessageNotContaining("hidden");
        }
    }
}
