package network.mycelium.spores.provider.surroundings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.surroundings.MemberReport.State;
import network.mycelium.spores.provider.surroundings.Reports.Survivor;
import network.mycelium.spores.provider.surroundings.Reports.Told;
import org.junit.jupiter.api.Test;

class ReportsTest {
    private static final Configuration KNOWN = Configuration.of("a#1", "b#2", "c#3");

    private static Told told(String peer, String mark, State state, long last, String... members) {
        return new Told(
                peer,
                peer + "#" + mark,
                new MemberReport(
                        state,
                        "1-0",
                        mark,
                        List.of(members),
                        last == 0 ? Optional.empty() : Optional.of(new Position(1, last))));
    }

    @Test
    void only_voters_that_this_node_knows_can_be_heirs() {
        var here = new Survivor("a#1", new Position(1, 5));
        var reports = new Reports(List.of(told("b", "2", State.WAITS, 7), told("x", "9", State.WAITS, 999)));
        assertThat(reports.latest(KNOWN, here).member()).isEqualTo("b#2");
        assertThat(reports.latest(Configuration.NONE, here).member()).isEqualTo("x#9");
    }

    @Test
    void a_member_is_out_if_a_voter_that_it_knows_has_a_leader_and_no_leader_names_it() {
        Told stranger = told("x", "9", State.LEADS, 0, "9", "2");
        assertThat(new Reports(List.of(stranger, told("b", "2", State.WAITS, 7))).goesOnWithout("1", KNOWN))
                .isFalse();
        assertThat(new Reports(List.of(stranger, told("b", "2", State.FOLLOWS, 0))).goesOnWithout("1", KNOWN))
                .isTrue();
        assertThat(new Reports(List.of(stranger, told("b", "2", State.LEADS, 0, "1", "2"))).goesOnWithout("1", KNOWN))
                .isFalse();
    }

    @Test
    void half_of_the_voters_have_all_and_while_the_group_changes_half_of_both_sets() {
        Configuration two = Configuration.of("a#1", "b#2");
        var alone = new Reports(List.of());
        assertThat(alone.haveAll(two, "a#1")).isTrue();
        assertThat(alone.haveAll(KNOWN, "a#1")).isFalse();
        assertThat(new Reports(List.of(told("x", "9", State.LEADS, 0, "9"))).haveAll(two, "a#1"))
                .isFalse();
        Configuration changing = Configuration.of("a#1", "b#2", "c#3")
                .after(List.of(Change.removed("b#2"), Change.removed("c#3"), Change.voter("d#4")));
        var survivors = new Reports(List.of(told("d", "4", State.WAITS, 7)));
        assertThat(survivors.haveAll(changing, "a#1"))
                .as("one of three old ones")
                .isFalse();
        assertThat(new Reports(List.of(told("b", "2", State.WAITS, 7))).haveAll(changing, "a#1"))
                .isTrue();
    }
}
