package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The contract of how a component finds the members that it works with.
class LiveNodesTest {
    private static final PeerId PEER = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private final List<NodeReport> nodes = List.of(
            node("alder", true, Optional.empty(), "ACTIVE", Map.of()),
            node("birch", false, Optional.empty(), "ACTIVE", Map.of("market", "member")),
            node("cedar", true, Optional.empty(), "STARTING", Map.of("market", "member")),
            node("elm", true, Optional.of(NOW), "ACTIVE", Map.of("market", "")),
            node("oak", true, Optional.empty(), "MISSING", Map.of("jobs", "ready")));
    private final Director director = Fakes.of(Director.class, Map.of("nodes", _ -> nodes));

    private static NodeReport node(
            String name, boolean alive, Optional<Instant> maintenance, String state, Map<String, String> status) {
        List<Running> components =
                List.of(new Running("weather", "1.0.0", state, ""), new Running("other", "1.0.0", "ACTIVE", ""));
        return new NodeReport(name, name, alive, maintenance, Set.of(), Map.of(), components, 0, status);
    }

    @Test
    void live_members_include_those_in_maintenance() {
        assertThat(director.liveNodes()).extracting(NodeReport::name).containsExactly("alder", "cedar", "elm", "oak");
    }

    @Test
    void a_live_member_runs_a_component_only_while_that_is_active() {
        assertThat(director.liveNodesRunning("weather"))
                .extracting(NodeReport::name)
                .containsExactly("alder", "elm");
        assertThat(nodes).allMatch(node -> node.has("weather") && !node.has("weather/one"));
    }

    @Test
    void a_live_member_announces_by_a_status_line_with_any_value() {
        assertThat(director.liveNodesAnnouncing("market"))
                .extracting(NodeReport::name)
                .containsExactly("cedar", "elm");
    }

    @Test
    void maintenance_ends_at_its_time() {
        assertThat(nodes)
                .filteredOn(node -> node.isInMaintenance(NOW.minusMillis(1)))
                .hasSize(1);
        assertThat(nodes).noneMatch(node -> node.isInMaintenance(NOW));
    }

    @ParameterizedTest
    @CsvSource({
        "FULL,false,true",
        "STANDARD,false,true",
        "LIMITED,false,false",
        "RESTRICTED,false,false",
        "FULL,true,false"
    })
    void access_requires_the_level_and_no_revocation(Access access, boolean revoked, boolean expected) {
        var member = new Member(
                PEER, "elm", access, List.of(Member.GUEST_ROLE), Map.of(), PEER, NOW, Instant.MAX, revoked, List.of());
        NetworkIdentity identity = Fakes.of(NetworkIdentity.class, Map.of("member", _ -> Optional.of(member)));

        assertThat(identity.hasAccess(PEER, Access.STANDARD)).isEqualTo(expected);
    }

    @Test
    void a_stranger_has_no_access() {
        NetworkIdentity identity = Fakes.of(NetworkIdentity.class, Map.of("member", _ -> Optional.empty()));

        assertThat(identity.hasAccess(PEER, Access.RESTRICTED)).isFalse();
    }

    @Test
    void the_rendezvous_order_of_any_type_is_that_of_its_ids() {
        List<String> ids = nodes.stream().map(NodeReport::peer).toList();

        assertThat(Rendezvous.order("market", nodes, NodeReport::peer))
                .extracting(NodeReport::peer)
                .isEqualTo(Rendezvous.order("market", ids));
    }
}
