package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.provider.machine.MachineSpecs;
import org.junit.jupiter.api.Test;

class HardwareChoiceTest {
    private final MachineNetworkFake network = new MachineNetworkFake(false);

    private List<String> deploy(Map<String, Object> machine) throws Exception {
        return network.deploy(Map.of("image", "debian", "machine", machine), Optional.empty())
                .notes();
    }

    private Hardware hardware() throws Exception {
        return new MachineSpecs(network.sealed).of(network.signed.getLast()).hardware();
    }

    private static Map<String, Object> disk(String name, int size) {
        return Map.of("dataDisks", List.of(Map.of("name", name, "sizeGiB", size)));
    }

    @Test
    void a_new_vm_gets_the_best_cpu_that_the_nodes_share_and_keeps_it() throws Exception {
        network.known.directed.clear();
        deploy(Map.of());
        assertThat(hardware().cpuModel()).as("TCG emulates no more").isEqualTo("x86-64-v3");

        network.known.platforms.put("fir", "x86-64-v2-aes Linux 6.12.0");
        network.known.platforms.put("ash", "aarch64 Mac OS X 15.1");
        deploy(Map.of("diskGiB", 2));
        assertThat(hardware().cpuModel()).isEqualTo("x86-64-v3");

        network.known.directed.clear();
        deploy(Map.of());
        assertThat(hardware()).isEqualTo(new Hardware("x86-64-v2-aes", "auto", "auto", List.of(), "web"));
    }

    @Test
    void a_vm_of_an_older_version_keeps_its_hardware_until_it_asks_for_more() throws Exception {
        deploy(Map.of("diskGiB", 2));
        assertThat(hardware()).isEqualTo(Hardware.LEGACY);

        deploy(Map.of("firmware", "uefi"));
        assertThat(hardware()).isEqualTo(new Hardware("x86-64-v3", "uefi", "auto", List.of(), "web"));
    }

    @Test
    void nothing_is_deployed_that_an_older_node_would_ignore() throws Exception {
        network.known.directed.clear();
        network.known.platforms.remove("elm");

        assertThatThrownBy(() -> deploy(disk("data", 1))).hasMessageContainingAll("older version", "elm");
        assertThat(deploy(Map.of())).singleElement().asString().contains("hardware of older versions", "elm");
        assertThat(hardware()).isEqualTo(Hardware.LEGACY);
    }

    @Test
    void a_data_disk_cannot_shrink_and_is_retained_when_it_is_detached() throws Exception {
        deploy(disk("data", 2));

        assertThatThrownBy(() -> deploy(disk("data", 1))).hasMessage("The data disk data has 2 GiB and cannot shrink.");
        assertThat(deploy(disk("logs", 1))).singleElement().asString().contains("is retained", "--data-disk data:2G");
        assertThatThrownBy(() -> deploy(disk("_uefi", 1))).hasMessageContaining("name");
    }

    @Test
    void deploy_says_what_replication_costs_on_an_old_kernel() throws Exception {
        network.known.platforms.put("oak", "x86-64-v3 Linux 6.7.0");
        assertThat(deploy(Map.of("ramBackup", true))).isEmpty();

        network.known.platforms.put("elm", "x86-64-v3 Linux 6.1.0-50-amd64");
        assertThat(deploy(Map.of())).singleElement().asString().contains("older than 6.7 on elm.", "43 ms", "512 MiB");
    }
}
