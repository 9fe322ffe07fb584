package network.mycelium.libp2p.core.noise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class NoiseTest {
    private static final byte[] NONE = {};
    private final SecureRandom random = new SecureRandom();

    private NodeKey key() {
        byte[] seed = new byte[32];
        random.nextBytes(seed);
        return new NodeKey(seed);
    }

    private NoiseHandshake side(boolean initiator, NodeKey key, String... muxers) {
        return new NoiseHandshake(initiator, NoiseIdentity.of(key, random), random, Optional.empty(), List.of(muxers));
    }

    private NoiseHandshake side(boolean initiator, boolean aes) {
        return new NoiseHandshake(initiator, NoiseIdentity.of(key(), random), random, Optional.empty(), List.of(), aes);
    }

    private static void run(NoiseHandshake a, NoiseHandshake b) throws NoiseException {
        b.read(a.write());
        a.read(b.write());
        b.read(a.write());
    }

    private static byte[] seal(CipherState cipher, String text) throws NoiseException {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        byte[] out = new byte[plain.length + CipherState.TAG];
        cipher.seal(NONE, plain, 0, plain.length, out, 0);
        return out;
    }

    private static String open(CipherState cipher, byte[] sealed) throws NoiseException {
        byte[] out = new byte[sealed.length];
        return new String(out, 0, cipher.open(NONE, sealed, 0, sealed.length, out, 0), StandardCharsets.UTF_8);
    }

    @Test
    void both_sides_learn_who_the_other_is_and_the_muxer() throws Exception {
        NodeKey left = key();
        NodeKey right = key();
        NoiseHandshake a = side(true, left, "/x", "/yamux/1.0.0");
        NoiseHandshake b = side(false, right, "/yamux/1.0.0", "/y");
        run(a, b);
        NoiseHandshake.Result ra = a.finish();
        NoiseHandshake.Result rb = b.finish();
        assertThat(ra.remote()).isEqualTo(right.publicKey());
        assertThat(rb.remote()).isEqualTo(left.publicKey());
        assertThat(ra.muxer()).contains("/yamux/1.0.0").isEqualTo(rb.muxer());
        assertThat(open(rb.receiving(), seal(ra.sending(), "there"))).isEqualTo("there");
        assertThat(open(ra.receiving(), seal(rb.sending(), "back"))).isEqualTo("back");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aes_is_used_if_both_sides_offer_it(boolean initiator, boolean responder) throws Exception {
        NoiseHandshake a = side(true, initiator);
        NoiseHandshake b = side(false, responder);
        run(a, b);
        NoiseHandshake.Result ra = a.finish();
        NoiseHandshake.Result rb = b.finish();
        Aead agreed = initiator && responder ? Aead.AES_GCM : Aead.CHACHA_POLY;
        for (CipherState cipher : List.of(ra.sending(), ra.receiving(), rb.sending(), rb.receiving())) {
            assertThat(cipher.aead()).isEqualTo(agreed);
        }
        assertThat(open(rb.receiving(), seal(ra.sending(), "there"))).isEqualTo("there");
        assertThat(open(ra.receiving(), seal(rb.sending(), "back"))).isEqualTo("back");
    }

    /// By the JDK's cipher alone, with the nonces that the Noise specification writes down.
    @Test
    void messages_are_those_of_the_specification() throws Exception {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        var aes = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] aesNonce = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2};
        aes.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, "AES"), new GCMParameterSpec(128, aesNonce));
        assertThat(aes.doFinal(seal(new CipherState(Aead.AES_GCM, secret, 0x102), "aes")))
                .asString()
                .isEqualTo("aes");
        var chacha = Cipher.getInstance("ChaCha20-Poly1305");
        byte[] chachaNonce = {0, 0, 0, 0, 2, 1, 0, 0, 0, 0, 0, 0};
        chacha.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, "ChaCha20"), new IvParameterSpec(chachaNonce));
        assertThat(chacha.doFinal(seal(new CipherState(Aead.CHACHA_POLY, secret, 0x102), "chacha")))
                .asString()
                .isEqualTo("chacha");
    }

    @ParameterizedTest
    @EnumSource
    void a_message_is_opened_in_place(Aead aead) throws Exception {
        var sending = new CipherState(aead, new byte[32], 0);
        var receiving = new CipherState(aead, new byte[32], 0);
        for (int length : new int[] {0, 1, 1_000, NoiseHandshake.MAX_MESSAGE - CipherState.TAG}) {
            byte[] plain = new byte[length];
            random.nextBytes(plain);
            byte[] buffer = new byte[2 * NoiseHandshake.MAX_MESSAGE];
            int sealed = sending.seal(NONE, plain, 0, length, buffer, 7);
            assertThat(receiving.open(NONE, buffer, 7, sealed, buffer, 7)).isEqualTo(length);
            assertThat(Arrays.copyOfRange(buffer, 7, 7 + length)).isEqualTo(plain);
        }
    }

    @ParameterizedTest
    @EnumSource
    void what_is_repeated_reordered_truncated_or_changed_does_not_open(Aead aead) throws Exception {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        var sending = new CipherState(aead, secret, 0);
        var receiving = new CipherState(aead, secret, 0);
        byte[] first = seal(sending, "first");
        byte[] second = seal(sending, "second");
        assertThatThrownBy(() -> open(receiving, second)).isInstanceOf(NoiseException.class);
        assertThat(open(receiving, first)).isEqualTo("first");
        assertThatThrownBy(() -> open(receiving, first)).isInstanceOf(NoiseException.class);
        byte[] changed = second.clone();
        changed[0] ^= 1;
        assertThatThrownBy(() -> open(receiving, changed)).isInstanceOf(NoiseException.class);
        assertThatThrownBy(() -> open(receiving, Arrays.copyOf(second, second.length - 1)))
                .isInstanceOf(NoiseException.class);
        assertThat(open(receiving, second)).isEqualTo("second");
    }

    @ParameterizedTest
    @EnumSource
    void the_last_nonce_is_never_used(Aead aead) throws Exception {
        var cipher = new CipherState(aead, new byte[32], aead.end() - 1);
        seal(cipher, "the last one");
        assertThatThrownBy(() -> seal(cipher, "one too many"))
                .isInstanceOf(NoiseException.class)
                .hasMessageContaining("used up");
    }

    @Test
    void any_changed_handshake_fails_and_in_no_other_way() throws Exception {
        long seed = Seeds.first();
        var chance = new Random(seed);
        NodeKey left = key();
        NodeKey right = key();
        for (int i = 0; i < 500; i++) {
            NoiseHandshake a = side(true, left, "/yamux/1.0.0");
            NoiseHandshake b = side(false, right, "/yamux/1.0.0");
            int victim = chance.nextInt(3);
            assertThatThrownBy(() -> {
                        b.read(mutate(a.write(), victim == 0, chance));
                        a.read(mutate(b.write(), victim == 1, chance));
                        b.read(mutate(a.write(), victim == 2, chance));
                    })
                    .as("seed %d round %d", seed, i)
                    .isInstanceOf(NoiseException.class);
        }
    }

    private static byte[] mutate(byte[] message, boolean really, Random chance) {
        if (!really) {
            return message;
        }
        if (chance.nextInt(4) == 0) {
            return Arrays.copyOf(message, chance.nextInt(Math.min(message.length, 32)));
        }
        byte[] changed = message.clone();
        // The highest bit of an X25519 key is ignored (RFC 7748), but the hash over the message is not.
        changed[chance.nextInt(changed.length)] ^= (byte) (1 << chance.nextInt(8));
        return changed;
    }

    @Test
    void somebody_else_than_expected_is_refused() throws Exception {
        var a = new NoiseHandshake(
                true, NoiseIdentity.of(key(), random), random, Optional.of(key().peerId()), List.of());
        NoiseHandshake b = side(false, key());
        b.read(a.write());
        byte[] answer = b.write();
        assertThatThrownBy(() -> a.read(answer))
                .isInstanceOf(NoiseException.class)
                .hasMessageContaining(", not ");
    }
}
