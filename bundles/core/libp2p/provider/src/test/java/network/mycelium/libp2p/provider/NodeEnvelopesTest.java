package network.mycelium.libp2p.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import org.junit.jupiter.api.Test;

class NodeEnvelopesTest {
    private final NodeEnvelopes envelopes = new NodeEnvelopes(new NodeKey(new byte[32]));

    @Test
    void a_cose_signature_covers_the_sig_structure() {
        byte[] signature = envelopes.signCose(HexFormat.of().parseHex("a10127"), new byte[] {7});
        byte[] structure = HexFormat.of().parseHex("846a5369676e61747572653143a10127404107");
        assertThat(envelopes.verify(envelopes.self(), structure, signature)).isTrue();
        assertThat(envelopes.verify(envelopes.self(), new byte[] {7}, signature))
                .isFalse();
    }

    @Test
    void a_dsse_signature_covers_the_type_and_the_payload() {
        byte[] signature = envelopes.signDsse("http://example.com/HelloWorld", "hello world".getBytes(UTF_8));
        byte[] encoding = "DSSEv1 29 http://example.com/HelloWorld 11 hello world".getBytes(UTF_8);
        assertThat(envelopes.verify(envelopes.self(), encoding, signature)).isTrue();
    }

    @Test
    void a_peer_id_without_a_key_verifies_nothing() {
        assertThat(envelopes.verify(PeerId.ofPublicKey(new byte[64]), new byte[1], new byte[64]))
                .isFalse();
        assertThat(envelopes.verify(PeerId.ofPublicKey(new byte[] {1, 2}), new byte[1], new byte[64]))
                .isFalse();
    }
}
