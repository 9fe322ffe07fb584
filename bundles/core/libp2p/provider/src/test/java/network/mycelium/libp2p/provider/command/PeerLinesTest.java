package network.mycelium.libp2p.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;

class PeerLinesTest {
    private static final List<PeerId> PEERS = Stream.of(
                    "12D3KooWBvUNU932BCaLCQBCxkrDuTHoudLPoEqLHoWN4SbJfZv3",
                    "12D3KooWQAcpqTwRUfrJmzr5jaqnjKvtNBVDVftRJHuSzP289e32",
                    "12D3KooWR6fqwTQAziZnUv2Wjwvekd5KELioRP1UMN97u8sPxHhb")
            .map(PeerId::parse)
            .toList();

    @Test
    void the_network_is_told_the_peers_that_follow_the_nodes_own_each_once() {
        assertThat(PeerLines.told(PEERS.get(1), List.of(PEERS.get(0), PEERS.get(2), PEERS.get(0))))
                .isEqualTo("sPxHhb bJfZv3");
        assertThat(PeerLines.told(PEERS.get(1), List.of())).isEmpty();
    }
}
