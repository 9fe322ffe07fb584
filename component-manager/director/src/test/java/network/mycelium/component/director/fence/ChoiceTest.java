package network.mycelium.component.director.fence;

import static network.mycelium.component.fence.FencingAuthority.PRIMARY;
import static network.mycelium.component.fence.FencingAuthority.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.director.fence.Choice.Standing;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Charters.Operator;
import network.mycelium.identity.Charters.Rule;
import network.mycelium.identity.Member;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

class ChoiceTest {
    private final FencingAuthority self = new TestAuthority(SelfAuthority.NAME, 1);
    private final FencingAuthority primary = new TestAuthority(PRIMARY, 1);
    private final FencingAuthority quorum = new TestAuthority(QUORUM, 1);

    private Choice among(Standing standing, String named, FencingAuthority... present) {
        return Choice.of(standing, named, List.of(present), self);
    }

    @Test
    void the_authority_that_the_charter_names_grants_also_to_a_node_that_is_alone() {
        for (Standing standing : List.of(Standing.ALONE, Standing.AMONG_OTHERS)) {
            assertThat(among(standing, PRIMARY, quorum, primary).authority()).contains(primary);
            assertThat(among(standing, QUORUM, quorum, primary).authority()).contains(quorum);
        }
    }

    @Test
    void without_it_a_node_grants_itself_only_while_it_is_alone() {
        assertThat(among(Standing.ALONE, PRIMARY, quorum).authority()).contains(self);
        Choice none = among(Standing.AMONG_OTHERS, PRIMARY, quorum);
        assertThat(none.authority()).isEmpty();
        assertThat(none.problem()).contains("it has no primary spore");
        assertThat(among(Standing.AMONG_OTHERS, QUORUM, primary).problem()).contains("names the validators");
    }

    private static Charter charter(List<Integer> operators, Rule... rules) {
        return new Charter(
                1,
                "",
                0,
                Instant.EPOCH,
                operators.stream()
                        .map(number -> new Operator("", Members.peer(number), 0))
                        .toList(),
                List.of(),
                1,
                List.of(rules),
                List.of(),
                List.of(),
                0);
    }

    private static Member member(int number, Access access) {
        return Members.member(number, access, List.of(), Map.of());
    }

    private static Standing standing(Charter charter, Member... members) {
        return Standing.of(Optional.of(member(1, Access.FULL)), Optional.of(charter), List.of(members));
    }

    @Test
    void a_node_is_alone_without_another_operator_and_another_member_that_runs_components() {
        Member self = member(1, Access.FULL);
        assertThat(standing(charter(List.of(1)), self)).isEqualTo(Standing.ALONE);
        assertThat(standing(charter(List.of(1)), self, member(2, Access.READ_ONLY)))
                .isEqualTo(Standing.ALONE);
        assertThat(standing(charter(List.of(1)), self, member(2, Access.STANDARD)))
                .isEqualTo(Standing.AMONG_OTHERS);
        assertThat(standing(charter(List.of(2)), self))
                .as("it has just joined, and knows no members yet")
                .isEqualTo(Standing.AMONG_OTHERS);
        assertThat(Standing.of(Optional.of(self), Optional.empty(), List.of())).isEqualTo(Standing.UNKNOWN);
        assertThat(Standing.of(Optional.empty(), Optional.of(charter(List.of(1))), List.of()))
                .isEqualTo(Standing.UNKNOWN);
    }

    @Test
    void the_charter_names_the_quorum_where_that_decides_about_fences() {
        var all = new Rule("*", 0, false);
        assertThat(Choice.named(charter(List.of(1)))).isEqualTo(PRIMARY);
        assertThat(Choice.named(charter(List.of(1), all))).isEqualTo(QUORUM);
        assertThat(Choice.named(charter(List.of(1), all, new Rule("fence", 1, false))))
                .isEqualTo(PRIMARY);
        assertThat(Choice.named(charter(List.of(1), new Rule("*", 2, false), new Rule("fence", 0, false))))
                .isEqualTo(QUORUM);
    }

    @Test
    void who_does_not_know_its_network_yet_asks_nobody() {
        assertThat(among(Standing.UNKNOWN, PRIMARY, primary).authority()).isEmpty();
        assertThat(among(Standing.UNKNOWN, PRIMARY, primary).problem()).isNotEmpty();
    }
}
