package network.mycelium.spores.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.Fakes;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.spores.core.raft.MemberProgress;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.client.GroupAdmin.MemberState;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.api.Test;

class MemberHealthTest {
    private static final NetworkIdentity IDENTITY =
            Fakes.of(NetworkIdentity.class, Map.of("member", peer -> Optional.empty()));

    private static MemberState member(int node, long silent, long stalled, boolean outdated, boolean cloned) {
        return new MemberState(new MemberProgress(TestGroup.id(node).toString(), 1, silent, stalled, outdated), cloned);
    }

    @Test
    void health_names_each_member_that_makes_no_progress() {
        List<MemberState> members = List.of(
                member(1, 0, 0, false, false),
                member(2, 60_000, 60_000, false, false),
                member(3, 0, 60_000, false, false),
                member(4, 0, 0, false, true),
                member(5, 200, 200, true, false));
        List<String> names =
                members.stream().map(one -> one.progress().member()).toList();
        var state = new GroupState(names.getFirst(), names, List.of(), 1, 1, 0, 0, members, 1);

        assertThat(new PrimaryCheck(null, null, IDENTITY).problems(state))
                .extracting(Problem::problem)
                .containsExactly(
                        "the member " + names.get(1) + " does not respond to the leader",
                        "the member " + names.get(2) + " responds, but its log does not advance",
                        "the member " + names.get(3) + " runs twice: two processes use its key");
        assertThatThrownBy(() -> state.requireUpgraded("a rule")).hasMessageContaining("finish the upgrade");
    }
}
