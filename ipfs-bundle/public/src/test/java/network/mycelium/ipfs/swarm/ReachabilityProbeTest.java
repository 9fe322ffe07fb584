package network.mycelium.ipfs.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.swarm.ReachabilityProbe.Reachability;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.autonat.AutoNatClient.Outcome;
import network.mycelium.libp2p.core.autonat.AutoNatClient.Result;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.Test;

class ReachabilityProbeTest {
    private static final Multiaddr PUBLIC = Multiaddr.parse("/ip4/11.0.0.1/tcp/4001");

    private static Reachability verdict(Multiaddr address, Outcome... outcomes) throws IOException {
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL)) {
            MemoryHost host = network.host(PeerId.ofPublicKey(new byte[64]));
            Map<PeerId, Outcome> servers = new HashMap<>();
            for (Outcome outcome : outcomes) {
                MemoryHost server = network.host(PeerId.ofPublicKey(new byte[65 + servers.size()]));
                server.handle(AutoNatMessage.DIAL_REQUEST, _ -> {});
                host.connect(server.id(), List.of());
                servers.put(server.id(), outcome);
            }
            return new ReachabilityProbe(
                            host, (server, _) -> new Result(servers.get(server.peer()), Optional.of(address)))
                    .run(List.of(address))
                    .reachability();
        }
    }

    @Test
    void two_equal_verdicts_decide_or_that_of_the_only_server() throws IOException {
        assertThat(verdict(PUBLIC, Outcome.REACHABLE, Outcome.UNREACHABLE, Outcome.REACHABLE))
                .isEqualTo(Reachability.REACHABLE);
        assertThat(verdict(PUBLIC, Outcome.REACHABLE, Outcome.UNREACHABLE, Outcome.UNREACHABLE))
                .isEqualTo(Reachability.UNREACHABLE);
        assertThat(verdict(PUBLIC, Outcome.REACHABLE, Outcome.REFUSED)).isEqualTo(Reachability.UNKNOWN);
        assertThat(verdict(PUBLIC, Outcome.REACHABLE)).isEqualTo(Reachability.REACHABLE);
        assertThat(verdict(PUBLIC)).isEqualTo(Reachability.UNKNOWN);
    }

    @Test
    void a_private_address_is_never_offered() throws IOException {
        assertThat(verdict(Multiaddr.parse("/ip4/192.168.0.2/tcp/4001"), Outcome.REACHABLE))
                .isEqualTo(Reachability.UNKNOWN);
    }
}
