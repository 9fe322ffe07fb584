package network.mycelium.spores.provider.surroundings;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.spores.provider.surroundings.ClusterView.Neighbour;
import org.junit.jupiter.api.Test;

class NetworkClusterViewTest {
    private static final PeerId PEER = PeerId.ofPublicKey(new byte[36]);

    /// A service that gives one answer, whatever it is asked.
    private static <T> T answering(Class<T> type, Object answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> answer));
    }

    private static Neighbour heard(Access access) {
        var member =
                new Member(PEER, "a", access, List.of(), Map.of(), PEER, Instant.EPOCH, Instant.MAX, false, List.of());
        var node = new NodeReport(
                PEER.toString(),
                "a",
                true,
                Optional.empty(),
                Set.of(),
                Map.of(),
                List.of(),
                0,
                Map.of(MemberReport.NAME, "leads 1-00000000 as 00000000"));
        return new NetworkClusterView(
                        PEER,
                        answering(NetworkIdentity.class, Optional.of(member)),
                        null,
                        null,
                        answering(Director.class, List.of(node)),
                        "")
                .neighbours()
                .getFirst();
    }

    @Test
    void what_a_node_tells_of_the_group_counts_only_if_it_may_take_part() {
        assertThat(heard(Access.STANDARD).report()).isPresent();
        assertThat(heard(Access.values()[Access.STANDARD.ordinal() - 1]).report())
                .isEmpty();
    }
}
