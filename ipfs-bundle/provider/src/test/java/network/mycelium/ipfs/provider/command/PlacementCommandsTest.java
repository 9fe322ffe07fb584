package network.mycelium.ipfs.provider.command;

import static network.mycelium.ipfs.provider.TestNode.give;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

class PlacementCommandsTest {
    private static final String ROOT = "bafkreifzjut3te2nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e";
    private static final PeerId ANN = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");

    @Test
    void a_decision_names_members_and_waits_for_those_who_decide() throws Exception {
        var ann = new Member(
                ANN, "ann", Access.FULL, List.of(), Map.of(), ANN, Instant.EPOCH, Instant.MAX, false, List.of());
        var commands =
                new PlacementCommands(Fakes.of(NetworkIdentity.class, Map.of("members", arguments -> List.of(ann))));
        assertThatThrownBy(() -> give(commands, "place", ROOT)).hasMessageContaining("belongs to no network");

        byte[][] said = new byte[1][];
        commands.statements =
                Fakes.of(Statements.class, Map.of("proposals", arguments -> List.of(), "publish", arguments -> {
                    assertThat(arguments.subList(0, 2)).containsExactly("placement", ROOT);
                    said[0] = (byte[]) arguments.get(2);
                    return null;
                }));
        assertThat(give(commands, "place", ROOT, "--on", "ann", "--only", "--reason", "licence"))
                .contains("the change is in effect");
        assertThat(PlacementRule.parse(said[0])).isEqualTo(new PlacementRule(List.of(ANN), List.of(), true, "licence"));
        assertThatThrownBy(() -> give(commands, "place", ROOT, "--off", "eve"))
                .hasMessageContaining("There is no member eve");
    }
}
