package network.mycelium.itests.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    private static final Set<Kind> ALL = EnumSet.allOf(Kind.class);

    private static List<Event> events(long seed, int count, Set<Kind> kinds) {
        return Schedule.of(seed, count, 4, kinds).stream()
                .flatMap(round -> round.events().stream())
                .toList();
    }

    @Test
    void a_seed_gives_the_same_events_whatever_their_number() {
        assertThat(Schedule.of(7, 150, 4, ALL)).isEqualTo(Schedule.of(7, 150, 4, ALL));
        assertThat(events(7, 150, ALL))
                .hasSize(150)
                .startsWith(events(7, 40, ALL).toArray(Event[]::new));
        assertThat(events(8, 150, ALL)).isNotEqualTo(events(7, 150, ALL));
    }

    @Test
    void the_selected_kinds_occur_equally_often() {
        Set<Kind> kinds = EnumSet.complementOf(EnumSet.of(Kind.OLD_DISK));

        var counts = events(1, 3 * kinds.size(), kinds).stream()
                .collect(Collectors.groupingBy(Event::kind, Collectors.counting()));

        assertThat(counts.keySet()).isEqualTo(kinds);
        assertThat(counts.values()).containsOnly(3L);
    }

    @Test
    void many_events_overlap_and_the_only_operator_is_never_revoked() {
        List<Round> rounds = Schedule.of(1, 1000, 4, ALL);

        assertThat(rounds).filteredOn(round -> round.events().size() == 2).hasSizeGreaterThan(200);
        assertThat(events(1, 1000, ALL)).noneMatch(event -> event.kind() == Kind.REVOKE && event.host() == 0);
    }

    @ParameterizedTest
    @CsvSource({
        "POWER_CUT, 1, PAUSE, 2, true",
        "POWER_CUT, 1, PAUSE, 1, false",
        "FULL_DISK, 1, STOP, 1, true",
        "CUT_LINK, 1, NEW_ADDRESS, 2, false",
        "STOP, 1, UNDEPLOY, 0, true",
        "STOP, 0, UNDEPLOY, 1, false",
        "UPDATE_COMPONENT, 0, BLACKOUT, 0, true",
        "BLACKOUT, 0, PAUSE, 1, false",
        "OLD_DISK, 1, POWER_CUT, 2, true",
        "OLD_DISK, 1, NEW_DISK, 2, false"
    })
    void an_event_overlaps_another_only_if_it_can_be_carried_out(
            Kind outer, int first, Kind inner, int second, boolean can) {
        assertThat(Schedule.canHappenDuring(new Event(outer, first, 0), new Event(inner, second, 0)))
                .isEqualTo(can);
    }

    @ParameterizedTest
    @CsvSource({
        "POWER_CUT, 1, MAINTENANCE, 2, true",
        "FULL_DISK, 1, STOP, 1, true",
        "POWER_CUT, 1, CUT_LINK, 2, false",
        "ONE_WAY_LINK, 1, PAUSE, 2, false",
        "DEPLOY, 1, BLACKOUT, 2, false"
    })
    void a_majority_is_expected_only_while_one_host_at_most_is_lost(
            Kind outer, int first, Kind inner, int second, boolean keeps) {
        var round = new Round(List.of(new Event(outer, first, 0), new Event(inner, second, 0)), true);

        assertThat(round.keepsMajority()).isEqualTo(keeps);
    }
}
