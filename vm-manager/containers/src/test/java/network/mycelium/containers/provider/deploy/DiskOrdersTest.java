package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.node.command.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskOrdersTest {
    private final MachineNetworkFake network = new MachineNetworkFake(false);
    private final List<String> asked = new ArrayList<>();
    private final DiskOrders orders = new DiskOrders(
            network.changes,
            (node, deployment, order) -> {
                asked.add(node + " " + String.join(" ", order));
                return Map.of();
            },
            network::sign,
            (node, deployment, disk, to) -> {
                throw new IOException("its image is gone");
            });

    private String order() {
        return network.signed.getLast().machine().orElseThrow().assigned().diskOrder();
    }

    @Test
    void without_yes_each_step_shows_what_it_drops_and_changes_nothing() {
        String current = network.disk("A", Role.CURRENT, true);
        String older = network.disk("B", Role.STALE, true);
        assertThatThrownBy(() -> orders.reset("web", false))
                .isInstanceOf(CommandException.class)
                .hasMessageContainingAll(current + " on oak (5 MiB written", "retained", "--yes");
        assertThatThrownBy(() -> orders.use("web", older, false)).hasMessageContainingAll(older, current, "--yes");
        assertThatThrownBy(() -> orders.delete("web", older, false))
                .hasMessageContainingAll("permanently delete disk " + older, "snapshots", "--yes");
        assertThat(network.signed).isEmpty();
        assertThat(network.chosen).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void an_older_disk_takes_the_vm_to_its_node() throws Exception {
        String lost = network.disk("A", Role.CURRENT, false);
        String older = network.disk("B", Role.STALE, true);
        assertThatThrownBy(() -> orders.use("web", lost, true)).hasMessageContaining("oak, which is unreachable");
        assertThatThrownBy(() -> orders.use("web", "none", true)).hasMessageContaining("has no disk none");
        orders.use("web", older, true);
        assertThat(order()).startsWith(older + ":");
        assertThat(network.chosen).containsExactly(List.of(MachineNetworkFake.KEY, 0, "B", false));
    }

    @Test
    void a_reset_needs_another_node_only_if_the_disk_is_out_of_reach() throws Exception {
        network.disk("A", Role.CURRENT, true);
        orders.reset("web", true);
        assertThat(order()).startsWith("new:");
        assertThat(network.chosen).isEmpty();

        network.disks.clear();
        orders.reset("web", true);
        assertThat(network.chosen).containsExactly(List.of(MachineNetworkFake.KEY, 0, "C", true));
    }

    @Test
    void the_current_disk_is_deleted_only_after_its_vm_is_undeployed() throws Exception {
        String current = network.disk("A", Role.CURRENT, true);
        assertThatThrownBy(() -> orders.delete("web", current, true)).hasMessageContaining("is the current disk");
        network.known.directed.clear();
        orders.delete("web", current, true);
        assertThat(asked).containsExactly("A delete-disk " + current);
    }

    @Test
    void a_failed_export_says_why_and_leaves_no_file(@TempDir Path temp) {
        network.disk("A", Role.CURRENT, true);
        assertThatThrownBy(() -> orders.export("web", "", temp.resolve("web.raw")))
                .hasMessageEndingWith("was not exported from oak: its image is gone.");
        assertThat(temp).isEmptyDirectory();
        assertThatThrownBy(() -> orders.export("web", "", temp)).hasMessageContaining("exists already");
    }
}
