package network.mycelium.backups;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

class NodesTest {
    @Test
    void a_node_that_runs_twice_writes_no_backup() {
        var identity = Fakes.of(NetworkIdentity.class, Map.of("isCloned", _ -> true));
        var nodes = new Nodes(identity, Fakes.of(Director.class, Map.of()), PeerId.ofPublicKey(new byte[32]));

        assertThatThrownBy(nodes::author).hasMessageContaining("stop the copy");
    }
}
