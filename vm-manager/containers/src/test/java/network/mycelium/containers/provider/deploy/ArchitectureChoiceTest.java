package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Architectures;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.core.document.Document;
import org.junit.jupiter.api.Test;

class ArchitectureChoiceTest {
    private static final List<String> AMD = List.of("amd64");
    private static final List<String> ARM = List.of("arm64");
    private static final List<String> BOTH = List.of("amd64", "arm64");
    private static final NodeReport PC =
            node("pc", Map.of(Architectures.LABEL, "amd64", "platform", "x86-64-v2 Linux 6.12"));
    private static final NodeReport PI =
            node("pi", Map.of(Architectures.LABEL, "arm64", "platform", "aarch64 Linux 6.12"));
    private static final NodeReport OLDER = node("older", Map.of("platform", "x86-64-v3 Linux 6.1"));
    private static final NodeReport UNREACHABLE = node("unreachable", Map.of());

    private static NodeReport node(String name, Map<String, String> status) {
        return new NodeReport(
                name, name, !status.isEmpty(), Optional.empty(), Set.of(), Map.of(), List.of(), 0, status);
    }

    private static ArchitectureChoice among(NodeReport... nodes) {
        return new ArchitectureChoice(List.of(nodes));
    }

    private static Deployment vm(List<String> image, List<String> asked, Map<String, Object> machine) {
        return Document.of(Map.of(
                        "name",
                        "web",
                        "image",
                        "debian",
                        "machine",
                        machine,
                        "placement",
                        Map.of("architectures", asked),
                        Document.IMAGE_ARCHITECTURES,
                        image))
                .deployment();
    }

    private static Deployment vm(List<String> image) {
        return vm(image, List.of(), Map.of());
    }

    @Test
    void the_selector_names_the_architectures_unless_the_image_has_all() {
        assertThat(among(PC).selected(AMD, false))
                .as("for nodes that join later")
                .isEqualTo(AMD);
        assertThat(among(PC).selected(ARM, false)).isEqualTo(ARM);
        assertThat(among(PC, PI).selected(Architectures.SUPPORTED, true)).isEmpty();
    }

    @Test
    void an_older_node_is_excluded_only_if_it_could_not_run_the_image() {
        assertThat(among(PI, OLDER).selected(AMD, true)).isEmpty();
        assertThat(among(PI, OLDER).selected(ARM, false)).isEqualTo(ARM);
    }

    @Test
    void an_unreachable_member_counts_as_older_unless_the_restriction_matters_or_exists() {
        assertThat(among(PC, UNREACHABLE).selected(AMD, false)).isEmpty();
        assertThat(among(PC, UNREACHABLE).selected(AMD, true)).isEqualTo(AMD);
        assertThat(among(PC, PI, UNREACHABLE).selected(AMD, false)).isEqualTo(AMD);
    }

    @Test
    void a_new_vm_takes_the_commonest_architecture_and_a_disk_keeps_its_own() {
        ArchitectureChoice choice = among(PC, PI, PI);
        assertThat(choice.ofVm(vm(BOTH), Optional.empty(), Optional.empty())).isEqualTo("arm64");
        assertThat(choice.ofVm(vm(BOTH, AMD, Map.of()), Optional.empty(), Optional.empty()))
                .isEqualTo("amd64");
        assertThat(choice.ofVm(vm(BOTH), Optional.empty(), Optional.of("pc"))).isEqualTo("amd64");
        assertThat(choice.ofVm(vm(BOTH), Optional.of(vm(AMD)), Optional.empty()))
                .isEqualTo("amd64");
        assertThat(choice.ofVm(vm(BOTH), Optional.of(vm(List.of())), Optional.empty()))
                .as("a VM of an earlier version")
                .isEqualTo("amd64");
    }

    @Test
    void an_arm_vm_gets_an_arm_cpu_and_no_bios() {
        Machine machine = vm(ARM).machine().orElseThrow();
        Machine bios = vm(ARM, List.of(), Map.of("firmware", "bios")).machine().orElseThrow();
        HardwareChoice hardware = HardwareChoice.of(List.of(PC, PI, OLDER), vm(ARM));

        assertThat(hardware.nodes()).containsExactly(PI);
        assertThat(hardware.cpuModel(machine, Optional.empty(), new ArrayList<>()))
                .isEqualTo("armv8-a");
        assertThatThrownBy(() -> hardware.cpuModel(bios, Optional.empty(), new ArrayList<>()))
                .hasMessageContaining("no BIOS");
    }

    @Test
    void an_architecture_that_the_image_lacks_or_no_node_reports_is_refused() {
        assertThatThrownBy(() -> vm(AMD, ARM, Map.of()).placement().usableArchitectures())
                .hasMessageContaining("asks for arm64, but it can run only on amd64");
        for (String invalid : List.of("aarch64", "x86_64", "linux/arm64", "amd64|arm64", "")) {
            assertThatThrownBy(() -> vm(AMD, List.of(invalid), Map.of()))
                    .hasMessageContaining("placement.architectures");
        }
    }
}
