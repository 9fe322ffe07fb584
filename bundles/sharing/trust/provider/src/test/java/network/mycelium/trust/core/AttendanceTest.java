package network.mycelium.trust.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.core.Attendance.Judged;
import org.junit.jupiter.api.Test;

class AttendanceTest {
    private final Attendance<String> attendance = new Attendance<>();
    private Set<String> slow = Set.of();
    private int minute;

    private List<Judged<String>> pass(int minutes, String... there) {
        List<Judged<String>> judged = new ArrayList<>();
        for (int i = 0; i < minutes; i++) {
            judged.addAll(
                    attendance.look(Duration.ofMinutes(minute++), Set.of(there), member -> !slow.contains(member)));
        }
        return judged;
    }

    @Test
    void each_hour_without_a_gap_is_correct() {
        assertThat(pass(60, "a", "b")).isEmpty();
        assertThat(pass(1, "a", "b"))
                .containsExactlyInAnyOrder(new Judged<>("a", Outcome.CORRECT), new Judged<>("b", Outcome.CORRECT));
        assertThat(pass(60, "a", "b")).hasSize(2);
    }

    @Test
    void who_goes_is_absent_once_and_begins_anew() {
        pass(30, "a", "b");
        assertThat(pass(10, "a")).containsExactly(new Judged<>("b", Outcome.ABSENT));
        assertThat(pass(50, "a", "b")).containsExactly(new Judged<>("a", Outcome.CORRECT));
    }

    @Test
    void a_node_that_slept_or_sees_nobody_judges_nobody() {
        pass(30, "a", "b");
        minute += 120;
        assertThat(pass(1, "a")).isEmpty();
        assertThat(pass(5)).as("cut off from all").isEmpty();
        assertThat(pass(30, "a")).isEmpty();
    }

    @Test
    void a_member_that_is_only_suspected_is_not_absent_and_keeps_its_hour() {
        pass(30, "a", "b");
        slow = Set.of("b");
        assertThat(pass(1, "a")).isEmpty();
        assertThat(pass(30, "a", "b")).contains(new Judged<>("b", Outcome.CORRECT));
    }
}
