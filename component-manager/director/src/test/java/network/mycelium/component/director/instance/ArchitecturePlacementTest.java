package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

/// The placement of a directive whose selector names architectures.
class ArchitecturePlacementTest {
    private static final List<LiveMember> MIXED =
            List.of(member(0, "amd64"), member(1, "arm64"), member(2, "riscv64"), older(3));

    private static Directive component(String architectures) {
        var selector = new Selector(List.of(), Map.of(Architectures.LABEL, architectures));
        return new Directive(
                "containers",
                "",
                selector,
                Directive.ALL,
                0,
                Optional.empty(),
                Instant.MAX,
                1,
                Instant.EPOCH,
                List.of());
    }

    private static Directive instance(String architectures) {
        return component(architectures).of("web", Needs.NONE, Spread.NODES, List.of());
    }

    private static LiveMember member(int number, String architecture) {
        return reporting(number, Map.of(Architectures.LABEL, architecture));
    }

    private static LiveMember older(int number) {
        return reporting(number, Map.of("platform", "x86-64-v3 Linux 6.12.0"));
    }

    /// Its certificate has the label too, which must not count.
    private static LiveMember reporting(int number, Map<String, String> status) {
        LiveMember plain = Members.heard(
                Members.member(number, Access.STANDARD, List.of(), Map.of(Architectures.LABEL, "arm64")), 0);
        byte[] report =
                plain.state().with(status).with(SimulatedInstances.OFFER).toBytes();
        return new LiveMember(plain.member(), NodeState.parse(report), plain.roles(), false, 0);
    }

    @Test
    void it_runs_on_the_listed_architectures_under_either_of_their_names() {
        assertThat(Explanation.of(instance("arm64"), List.of(), MIXED).placed()).containsExactly(Members.id(1));
        assertThat(Explanation.of(instance("x86_64|riscv64"), List.of(), MIXED).placed())
                .containsExactlyInAnyOrderElementsOf(Members.ids(0, 2));
    }

    @Test
    void each_node_that_does_not_fit_says_what_it_has() {
        LiveMember[] members = {member(0, "amd64"), older(3)};
        assertThat(List.of(members).stream().map(one -> Explanation.why(instance("arm64|riscv64"), one, null)))
                .containsExactly(
                        "needs the architecture arm64 or riscv64, and has amd64",
                        "needs the architecture arm64 or riscv64, and runs an older version that reports none");
    }

    @Test
    void an_empty_value_selects_no_node() {
        assertThat(MIXED).noneMatch(one -> one.isSelected(component("")));
    }

    @Test
    void a_node_that_has_not_reported_since_its_restart_keeps_instances_and_gets_no_component() {
        var restarted = new LiveMember(
                Members.member(0),
                NodeState.parse(new byte[0]),
                MIXED.getFirst().roles(),
                false,
                0);

        assertThat(restarted.isSelected(instance("arm64"))).isTrue();
        assertThat(restarted.isSelected(component("arm64"))).isFalse();
    }
}
