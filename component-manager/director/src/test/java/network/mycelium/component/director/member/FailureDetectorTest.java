package network.mycelium.component.director.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
    private static final long PATIENCE = 10_000;

    private long delay;
    private final FailureDetector detector = new FailureDetector(() -> PATIENCE, _ -> delay);
    private Set<String> members = Set.copyOf(Members.ids(1, 2, 3));

    private List<String> living(long now, int... heard) {
        return detector
                .look(
                        now,
                        IntStream.of(heard).mapToObj(i -> Members.heard(i, now)).toList(),
                        members)
                .stream()
                .map(LiveMember::peer)
                .toList();
    }

    @Test
    void who_is_heard_first_counts_at_once() {
        assertThat(living(0, 1, 2)).containsExactlyInAnyOrderElementsOf(Members.ids(1, 2));
    }

    @Test
    void seconds_of_silence_change_nothing() {
        living(0, 1, 2);
        assertThat(living(9_000, 1)).contains(Members.id(2));
        assertThat(living(9_500, 1, 2)).contains(Members.id(2));
        assertThat(living(19_000, 1)).contains(Members.id(2));
    }

    @Test
    void who_was_given_up_counts_again_when_it_has_been_there_for_as_long() {
        living(0, 1, 2);
        assertThat(living(10_001, 1)).containsExactly(Members.id(1));
        assertThat(living(20_000, 1, 2)).containsExactly(Members.id(1));
        assertThat(living(25_000, 1)).containsExactly(Members.id(1));
        assertThat(living(26_000, 1, 2)).as("it went away again meanwhile").containsExactly(Members.id(1));
        assertThat(living(35_999, 1, 2)).containsExactly(Members.id(1));
        assertThat(living(36_000, 1, 2)).contains(Members.id(2));
    }

    @Test
    void who_left_the_network_is_forgotten_at_once() {
        living(0, 1, 2, 3);
        members = Set.copyOf(Members.ids(1, 3));
        assertThat(living(1, 1, 3)).containsExactlyInAnyOrderElementsOf(Members.ids(1, 3));
    }

    @Test
    void without_patience_it_is_as_it_is_heard() {
        var hasty = new FailureDetector(() -> 0, _ -> 0);
        hasty.look(0, List.of(Members.heard(1, 0), Members.heard(2, 0)), members);
        assertThat(hasty.look(1, List.of(Members.heard(1, 1)), members)).hasSize(1);
        assertThat(hasty.look(2, List.of(Members.heard(1, 2), Members.heard(2, 2)), members))
                .hasSize(2);
    }

    @Test
    void a_member_that_fails_after_a_rest_has_the_whole_timeout() {
        living(0, 1, 2);

        detector.heardAt(29_000);

        assertThat(living(30_000, 1)).contains(Members.id(2));
        assertThat(living(39_000, 1)).contains(Members.id(2));
        assertThat(living(39_001, 1)).containsExactly(Members.id(1));
    }

    @Test
    void it_is_unsettled_while_a_member_is_overdue_missed_or_returning() {
        List<LiveMember> one = List.of(Members.heard(1, 11_000));
        living(0, 1, 2);
        assertThat(detector.isSettled(0, List.of(Members.heard(1, 0), Members.heard(2, 0))))
                .isTrue();
        assertThat(detector.isSettled(4000, List.of(Members.heard(1, 4000), Members.heard(2, 0))))
                .isFalse();
        assertThat(detector.isSettled(11_000, one)).isFalse();

        living(11_000, 1);
        assertThat(detector.isSettled(11_000, one)).isTrue();

        living(12_000, 1, 2);
        assertThat(detector.isSettled(12_000, List.of(Members.heard(1, 12_000), Members.heard(2, 12_000))))
                .isFalse();
    }

    @Test
    void a_member_whose_heartbeats_were_late_is_waited_for_longer_and_returns_as_soon_as_any() {
        delay = 4000;
        living(0, 1, 2);

        assertThat(living(24_000, 1)).contains(Members.id(2));
        assertThat(living(24_001, 1)).containsExactly(Members.id(1));
        living(30_000, 1, 2);
        assertThat(living(30_000 + PATIENCE, 1, 2)).contains(Members.id(2));
    }
}
