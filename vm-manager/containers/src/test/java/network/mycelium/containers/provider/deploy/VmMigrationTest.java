package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class VmMigrationTest {
    private final List<String> moves = new ArrayList<>();
    private MachineNetworkFake network;
    private boolean runs = true;
    private boolean isCancelled;
    private boolean isExcluded;
    private int refusals;
    private String target = "";

    private VmMigration migration(boolean isReplicated) {
        network = new MachineNetworkFake(isReplicated);
        return new VmMigration(
                network.changes, network.known.places, (_, _) -> isExcluded, this::answer, network::sign, null);
    }

    /// The VM arrives after its node was asked once how far it is.
    private Object answer(String node, String deployment, String... order) throws IOException {
        if (order[0].equals("move") && refusals-- > 0) {
            throw new IOException("elm is unreachable, in maintenance, or not selected by containers/web");
        }
        if (order[0].equals("move")) {
            moves.add(node + " to " + order[1]);
            target = isCancelled ? "" : order[1];
            return Map.of();
        }
        boolean isOwner = node.equals(network.owner);
        Map<String, Object> status = Map.of(
                "runs", runs && isOwner, "settled", isOwner, "movable", true, "owner", isOwner, "target", target);
        if (!target.isEmpty()) {
            network.owner = target;
            target = "";
        }
        return status;
    }

    @Test
    void a_replicated_vm_goes_to_its_standby_and_nothing_is_signed() throws Exception {
        assertThat(migration(true).move("web", "")).isEqualTo("ash");
        assertThat(moves).containsExactly("A to C");
        assertThat(network.signed).isEmpty();
    }

    @Test
    void the_directive_of_an_older_version_is_converted_once() throws Exception {
        VmMigration migration = migration(false);
        assertThat(migration.move("web", "elm")).isEqualTo("elm");
        assertThat(migration.move("web", "oak")).isEqualTo("oak");
        assertThat(moves).containsExactly("A to B", "B to A");
        assertThat(network.signed)
                .singleElement()
                .matches(Deployment::hasOwnFence)
                .matches(vm -> !vm.hasCopy());
    }

    @Test
    void the_node_of_the_vm_gets_time_to_learn_that_a_maintenance_has_ended() throws Exception {
        refusals = 1;
        assertThat(migration(true).move("web", "elm")).isEqualTo("elm");

        refusals = 1;
        isExcluded = true;
        assertThatThrownBy(() -> migration(true).move("web", "elm")).hasMessageContaining("not selected");
    }

    @Test
    void a_migration_that_the_director_cancels_fails() {
        isCancelled = true;
        assertThatThrownBy(() -> migration(true).move("web", "elm")).hasMessageContaining("web stays on oak: elm");
    }

    @Test
    void what_makes_no_sense_changes_nothing() {
        assertThatThrownBy(() -> migration(false).move("web", "oak")).hasMessage("web runs on oak already.");
        assertThatThrownBy(() -> migration(false).move("web", "yew")).hasMessageContaining("there are: oak, elm");
        assertThatThrownBy(() -> migration(false).move("shop", "elm")).hasMessageContaining("shop is not a VM");
        runs = false;
        assertThatThrownBy(() -> migration(false).move("web", "elm")).hasMessageContaining("is not running");
        assertThat(network.signed).isEmpty();
        assertThat(moves).isEmpty();
    }
}
