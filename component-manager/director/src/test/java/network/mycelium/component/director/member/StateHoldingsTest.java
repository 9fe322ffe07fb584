package network.mycelium.component.director.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateCopy;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

class StateHoldingsTest {
    private static Located copy(int node, String name, Role role) {
        var copy = new StateCopy("containers/" + name, "volume", name, 1, 1, Instant.EPOCH, StateCopy.Use.PRIMARY);
        return new Located(Members.id(node), "node" + node, true, copy, role);
    }

    @Test
    void a_revocation_names_what_is_lost() {
        List<Located> all = List.of(
                copy(1, "db", Role.CURRENT),
                copy(2, "db", Role.STALE),
                copy(1, "vm", Role.CURRENT),
                copy(2, "vm", Role.STANDBY),
                copy(1, "files", Role.CACHE));
        var holdings = new StateHoldings(Fakes.of(InstanceStates.class, Map.of("copies", a -> all)));

        assertThat(holdings.heldBy(Members.peer(1)))
                .satisfiesExactly(
                        db -> assertThat(db).contains("containers/db (current, 1 MiB): the only current copy"),
                        vm -> assertThat(vm).endsWith("containers/vm (current, 1 MiB)"),
                        files -> assertThat(files).contains("writes since its last save are lost", "ipfs replicas"));
    }
}
