package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import network.mycelium.containers.provider.deploy.MachineChanges.Change;
import network.mycelium.containers.provider.machine.MachineSpecs;
import network.mycelium.identity.SealedStatements;
import org.junit.jupiter.api.Test;

class MachineChangesTest {
    private static final String KEY = "ssh-ed25519 AAAA one";

    private final MachineNetworkFake network = new MachineNetworkFake(false);

    private Change deploy(Map<String, Object> machine) throws Exception {
        return network.deploy(Map.of("machine", machine), Optional.empty());
    }

    private Machine machine() {
        return network.signed.getLast().machine().orElseThrow();
    }

    private CloudInit cloudInit() throws Exception {
        return new MachineSpecs(network.sealed)
                .of(network.signed.getLast())
                .cloudInit()
                .orElseThrow();
    }

    @Test
    void a_disk_grows_and_never_shrinks() throws Exception {
        network.disk("A", Role.CURRENT, true);
        assertThatThrownBy(() -> deploy(Map.of("diskGiB", 1))).hasMessageContaining("Use --disk 2 or more");
        deploy(Map.of("diskGiB", 3));
        for (int smaller : List.of(2, 0)) {
            assertThatThrownBy(() -> deploy(Map.of("diskGiB", smaller)))
                    .hasMessageContaining("has 3072 MiB and cannot shrink");
        }
        assertThat(network.signed).hasSize(1);
        assertThat(machine().assigned().diskOrder()).isEmpty();
    }

    @Test
    void another_image_needs_an_order_for_a_new_disk() throws Exception {
        network.disk("A", Role.CURRENT, true);
        assertThatThrownBy(() -> network.deploy(Map.of("image", "fedora"), Optional.empty()))
                .hasMessageContaining("--new-disk");
        Change change = network.deploy(Map.of("image", "fedora"), MachineChanges.order(Optional.empty()));
        assertThat(change.notes()).singleElement().asString().contains("is retained on oak");
        String order = machine().assigned().diskOrder();
        assertThat(order).startsWith("new:");
        deploy(Map.of("diskGiB", 4));
        assertThat(machine().assigned().diskOrder()).isEqualTo(order);
        assertThat(network.chosen).as("its node creates the disk").isEmpty();
    }

    @Test
    void a_vm_that_is_deployed_again_says_which_disk_it_gets() throws Exception {
        String disk = network.disk("B", Role.CURRENT, true);
        network.known.directed.clear();
        Change same = network.deploy(Map.of("image", "debian", "machine", Map.of()), Optional.empty());
        assertThat(same.notes())
                .singleElement()
                .asString()
                .contains("continues with the disk " + disk, "elm", "vm reset");

        network.known.directed.clear();
        Change other = network.deploy(Map.of("image", "fedora", "machine", Map.of()), Optional.empty());
        assertThat(other.notes()).singleElement().asString().contains("starts from a new disk", "is retained on elm");
        assertThat(machine().assigned().diskOrder()).startsWith("new:");
    }

    @Test
    void user_data_is_in_no_directive_and_its_secret_goes_with_it() throws Exception {
        deploy(Map.of("userData", "password: tulip"));
        assertThat(network.known.directed.toString()).doesNotContain("tulip");
        assertThat(cloudInit().userData()).isEqualTo("password: tulip");

        deploy(Map.of("userData", "password: daisy"));
        assertThat(network.sealed.of(SealedStatements.SECRET)).hasSize(1);
        network.changes.release(Optional.of(network.signed.getLast()));
        assertThat(cloudInit().userData()).as("while it is deployed").isEqualTo("password: daisy");
        network.known.directed.clear();
        network.changes.release(Optional.of(network.signed.getLast()));
        assertThat(network.sealed.of(SealedStatements.SECRET)).isEmpty();
    }

    @Test
    void the_instance_id_changes_with_keys_and_user_data_alone() throws Exception {
        deploy(Map.of("userData", "a", "keys", List.of(KEY)));
        Deployment first = network.signed.getLast();
        String id = cloudInit().instance();
        deploy(Map.of("userData", "a"));
        assertThat(network.signed.getLast()).isEqualTo(first);
        deploy(Map.of("diskGiB", 2));
        assertThat(cloudInit().instance()).isEqualTo(id);

        deploy(Map.of("userData", "b"));
        String second = cloudInit().instance();
        Change withdrawn = deploy(Map.of("keys", List.of()));
        assertThat(List.of(id, second, cloudInit().instance())).doesNotHaveDuplicates();
        assertThat(withdrawn.notes()).singleElement().asString().contains("authorized_keys");
    }

    @Test
    void an_old_directive_works_and_is_converted_once_its_node_is_upgraded() throws Exception {
        network.owner = "";
        Change old = deploy(Map.of("userData", "password: tulip"));
        assertThat(old.notes()).singleElement().asString().contains("not sealed");
        assertThat(network.known.directed.getLast().once()).isEqualTo(Directive.Once.FENCED);
        CloudInit before = cloudInit();

        network.owner = "A";
        deploy(Map.of());
        assertThat(network.known.directed.toString()).doesNotContain("tulip");
        assertThat(network.known.directed.getLast().once()).isEqualTo(Directive.Once.NO);
        assertThat(cloudInit()).as("the guest sees no change").isEqualTo(before);
    }
}
