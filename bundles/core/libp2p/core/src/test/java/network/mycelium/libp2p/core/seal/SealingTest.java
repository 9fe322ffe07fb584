package network.mycelium.libp2p.core.seal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import org.junit.jupiter.api.Test;

class SealingTest {
    private static final byte[] SECRET = "the password".getBytes(UTF_8);
    private static final byte[] BOUND = {1, 2, 3};

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }

    private static NodeKey key(int number) {
        return new NodeKey(ByteBuffer.allocate(NodeKey.SEED_SIZE).putInt(number).array());
    }

    /// RFC 9180, appendix A.2.1, the message of sequence number 0.
    @Test
    void the_vector_of_the_rfc_is_sealed_and_opened() {
        byte[] reader = hex("8057991eef8f1f1af18f4a9491d16a1ce333f695d4db8e38da75975c4478e0fb");
        byte[] readerPoint = hex("4310ee97d88cc1f088a5576c77ab0cf5c3ac797f3d95139c6c84b5429c59662a");
        byte[] sender = hex("f4ec9b33b792c372c1d2c2063507b684ef925b8c75a42dbcbf57d63ccd381600");
        byte[] info = hex("4f6465206f6e2061204772656369616e2055726e");
        byte[] bound = hex("436f756e742d30");
        byte[] content = hex("4265617574792069732074727574682c20747275746820626561757479");
        byte[] sealed = hex("1afa08d3dec047a643885163f1180476fa7ddb54c6a8029ea33f95796bf2ac4a"
                + "1c5250d8034ec2b784ba2cfd69dbdb8af406cfe3ff938e131f0def8c8b60b4db21993c62ce81883d2dd1b51a28");
        assertThat(Hpke.point(reader)).isEqualTo(readerPoint);
        assertThat(Hpke.seal(readerPoint, sender, info, bound, content)).isEqualTo(sealed);
        assertThat(Hpke.open(reader, info, bound, sealed)).isEqualTo(content);
    }

    @Test
    void the_signing_key_of_a_node_is_the_one_that_is_sealed_for() {
        for (int i = 0; i < 50; i++) {
            NodeKey key = key(i);
            assertThat(NodeSealing.montgomery(key.publicKey().data())).isEqualTo(Hpke.point(key.agreementSecret()));
        }
    }

    @Test
    void only_the_reader_opens_it_and_only_for_what_it_was_sealed() {
        var alice = new NodeSealing(key(1), new SecureRandom());
        var bob = new NodeSealing(key(2), new SecureRandom());
        byte[] sealed = alice.seal(key(2).peerId(), "test", BOUND, SECRET);
        assertThat(sealed).hasSize(SECRET.length + 48);
        assertThat(bob.open("test", BOUND, sealed)).isEqualTo(SECRET);
        assertThat(alice.seal(key(2).peerId(), "test", BOUND, SECRET)).isNotEqualTo(sealed);

        assertThatThrownBy(() -> alice.open("test", BOUND, sealed)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> bob.open("other", BOUND, sealed)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> bob.open("test", SECRET, sealed)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> bob.open("test", BOUND, new byte[47])).isInstanceOf(IllegalArgumentException.class);
        for (int i = 0; i < sealed.length; i++) {
            byte[] changed = sealed.clone();
            changed[i] ^= 1;
            assertThatThrownBy(() -> bob.open("test", BOUND, changed)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void keys_with_which_nothing_is_secret_are_refused() {
        var node = new NodeSealing(key(1), new SecureRandom());
        byte[] one = new byte[32];
        one[0] = 1;
        assertThatThrownBy(() -> NodeSealing.montgomery(one)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> node.open("test", BOUND, new byte[64])).isInstanceOf(IllegalArgumentException.class);
        PeerId hashed = PeerId.ofPublicKey(new byte[64]);
        assertThatThrownBy(() -> node.seal(hashed, "test", BOUND, SECRET)).isInstanceOf(IllegalArgumentException.class);
    }
}
