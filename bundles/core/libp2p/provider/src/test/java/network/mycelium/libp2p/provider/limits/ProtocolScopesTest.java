package network.mycelium.libp2p.provider.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.Host.Usage;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.hostile.HostilePeer;
import org.junit.jupiter.api.Test;

class ProtocolScopesTest {
    private static final String CHAT = "/chat/1.0.0";
    private static final int MAX = 8;

    private final ProtocolScopes scopes = new ProtocolScopes(MAX);
    private final List<Runnable> open = new ArrayList<>();

    private static PeerId peer() {
        return HostilePeer.key().peerId();
    }

    private void open(int count, String protocol, PeerId peer, boolean outbound) throws Libp2pException {
        for (int i = 0; i < count; i++) {
            open.add(scopes.count(protocol, peer, outbound));
        }
    }

    private Usage usage(String protocol) {
        return scopes.usage().get("protocol " + protocol).get("streams");
    }

    @Test
    void a_protocol_has_so_many_streams_and_others_have_theirs() throws Exception {
        for (int i = 0; i < 4; i++) {
            open(2, CHAT, peer(), false);
        }
        assertThatThrownBy(() -> scopes.count(CHAT, peer(), false)).hasMessageContaining("protocol " + CHAT);
        assertThat(usage(CHAT)).isEqualTo(new Usage(8, MAX, 1));
        open(1, "/other/1.0.0", peer(), false);
        open(MAX, CHAT, peer(), true);
        assertThatThrownBy(() -> scopes.count(CHAT, peer(), true)).hasMessageContaining("own " + CHAT);

        open.forEach(Runnable::run);
        assertThat(usage(CHAT).used()).isZero();
        assertThat(usage("own " + CHAT).used()).isZero();
        open(2, CHAT, peer(), false);
    }

    @Test
    void one_peer_cannot_keep_others_from_a_protocol() throws Exception {
        PeerId greedy = peer();
        open(2, CHAT, greedy, false);
        assertThatThrownBy(() -> scopes.count(CHAT, greedy, false)).hasMessageContaining(greedy.toString());
        assertThat(usage(CHAT).used()).isEqualTo(2);
        open(2, CHAT, peer(), false);
        open.removeFirst().run();
        open(1, CHAT, greedy, false);
    }
}
