package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandingTest {
    private static final PeerId PEER = TestGroup.id(1);
    private static final Member MEMBER = new Member(
            PEER,
            "ash",
            Access.STANDARD,
            List.of("web"),
            Map.of("disk", "ssd"),
            PEER,
            Instant.EPOCH,
            Instant.MAX,
            false,
            List.of());

    @ParameterizedTest
    @CsvSource({
        "db, '', disk, ssd, SELECTED",
        "db, '', disk, tape, EXCLUDED",
        "db, web, disk, ssd, SELECTED",
        "db, reported, disk, ssd, SELECTED",
        "db, other, disk, ssd, EXCLUDED",
        "db, '', mycelium.arch, arm64, SELECTED",
        "db, '', mycelium.grant, g1, SELECTED",
        "db.shop, '', disk, ssd, UNDEPLOYED"
    })
    void a_member_is_judged_by_its_roles_and_certified_labels(
            String instance, String role, String label, String value, Standing expected) {
        var selector = new Directive.Selector(role.isEmpty() ? List.of() : List.of(role), Map.of(label, value));
        var directive = new Directive(
                "containers",
                "",
                selector,
                1,
                0,
                Optional.empty(),
                Instant.MAX,
                0,
                Instant.EPOCH,
                List.of(),
                Map.of(),
                Directive.Once.NO,
                "db",
                Directive.Needs.NONE,
                Directive.Spread.NODES,
                List.of());
        var report =
                new Director.NodeReport(PEER.toString(), "ash", true, Optional.empty(), Set.of("reported"), List.of());
        Director director =
                Fakes.of(Director.class, Map.of("directives", _ -> List.of(directive), "nodes", _ -> List.of(report)));

        assertThat(Standing.of(director, MEMBER, instance)).isEqualTo(expected);
    }
}
