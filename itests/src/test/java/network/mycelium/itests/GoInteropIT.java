package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import network.mycelium.bench.libp2p.PeerProcess;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// This libp2p and go-libp2p.
@Tag("p2p")
class GoInteropIT extends InteropTests {
    @Override
    PeerProcess peer(String security, String key) throws Exception {
        return ForeignPeers.go(security, key);
    }

    @Test
    void identify_push_and_signed_records_go_both_ways() throws Exception {
        try (PeerProcess go = peer("noise", "ed25519")) {
            PeerId id = PeerId.parse(go.id());
            swarm.connect(Multiaddr.parse(go.address()));
            await().until(() -> swarm.peer(id)
                    .filter(p -> p.certified() && p.protocols().contains(ECHO))
                    .isPresent());
            await().until(() -> known(go)
                    .getJSONArray("addresses")
                    .toList()
                    .contains(swarm.addresses().getFirst().toString()));
            AutoCloseable offer = swarm.handle("/comes/1.0.0", Streams::echo);
            await().until(() -> known(go).getJSONArray("protocols").toList().contains("/comes/1.0.0"));
            assertThat(go.ask("echo", "peer", me(), "protocol", "/comes/1.0.0", "text", "hi"))
                    .isEqualTo("hi");
            offer.close();
            await().until(() -> !known(go).getJSONArray("protocols").toList().contains("/comes/1.0.0"));
            go.ask("handle", "protocol", "/theirs/1.0.0");
            await().until(() -> swarm.peer(id).orElseThrow().protocols().contains("/theirs/1.0.0"));
            try (Stream stream = swarm.open(id, "/theirs/1.0.0")) {
                assertThat(Streams.ask(stream, "hello")).isEqualTo("hello");
            }
            assertThat(swarm.connections()).hasSize(1);
        }
    }

    private JSONObject known(PeerProcess go) throws IOException {
        return go.askObject("known", "peer", me());
    }
}
