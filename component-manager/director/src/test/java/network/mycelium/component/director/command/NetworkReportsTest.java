package network.mycelium.component.director.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.director.member.PolicyReport;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

class NetworkReportsTest {
    private static final PeerId PEER = PeerId.parse("12D3KooWAYjxA62dWgahX1Sef6ruxhtoU2J1B7isUVrS6HNGJxKS");

    /// `network status` of a directive for all nodes, which is not placed on the only member.
    private static String status(Access access, boolean alive) {
        return status(access, alive, Map.of(), List.of());
    }

    private static String status(
            Access access, boolean alive, Map<String, String> lines, List<Director.Running> running) {
        var member = new Member(
                PEER, "birch", access, List.of(), Map.of(), PEER, Instant.EPOCH, Instant.MAX, false, List.of());
        var report = new NodeReport(
                PEER.toString(), "birch", alive, Optional.empty(), Set.of(), Map.of(), running, 0, lines);
        var directive = new Directive(
                "greeter",
                "",
                Directive.Selector.EVERY,
                Directive.ALL,
                0,
                Optional.empty(),
                Instant.MAX,
                1,
                Instant.EPOCH,
                List.of());
        var reports = new NetworkReports(Fakes.of(NetworkIdentity.class, Map.of("members", a -> List.of(member))));
        reports.director = Fakes.of(
                Director.class,
                Map.of(
                        "nodes", a -> List.of(report),
                        "directives", a -> List.of(directive),
                        "placement", a -> List.of(),
                        "shortfall", a -> List.of()));
        return new TestCommands(reports).run("network", "status").out();
    }

    @Test
    void a_dead_member_keeps_its_row() {
        assertThat(status(Access.STANDARD, false)).containsPattern("greeter +any +birch +- +the node is not heard");
    }

    @Test
    void a_member_that_loads_no_directed_component_is_listed_with_the_reason() {
        assertThat(status(Access.READ_ONLY, true))
                .containsPattern("greeter +no +birch +- +a member with read-only access loads nothing");
    }

    @Test
    void what_an_owner_has_loaded_is_no_difference() {
        var running = List.of(new Director.Running("greeter", "1.0.0", "ACTIVE", ""));
        var lender = new PolicyReport(Optional.of(new OwnerPolicy(Set.of(), true, Access.RESTRICTED, "")));
        assertThat(status(Access.STANDARD, true, lender.addTo(Map.of()), running))
                .containsPattern("greeter +by its owner's policy +birch +1.0.0 +-");
        assertThat(status(Access.RESTRICTED, true, Map.of(), running))
                .containsPattern("greeter +by its owner +birch +1.0.0 +-");
        assertThat(status(Access.STANDARD, true, Map.of(), running)).contains("kept until its replacement runs");
    }
}
