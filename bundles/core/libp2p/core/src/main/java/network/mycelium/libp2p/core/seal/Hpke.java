package network.mycelium.libp2p.core.seal;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.math.ec.rfc7748.X25519;

/// Encrypts one message for who has an X25519 key: RFC 9180 in its base mode, with DHKEM(X25519, HKDF-SHA256),
/// HKDF-SHA256 and ChaCha20Poly1305. The sender's key serves once, so the nonce of its only message is the first.
final class Hpke {
    /// Bytes of a key, of either half.
    static final int KEY = 32;
    /// By how much what is sealed is longer.
    static final int OVERHEAD = KEY + 16;

    private static final byte[] VERSION = ascii("HPKE-v1");
    private static final byte[] KEM = {'K', 'E', 'M', 0, 0x20};
    private static final byte[] SUITE = {'H', 'P', 'K', 'E', 0, 0x20, 0, 1, 0, 3};
    private static final byte[] NONE = {};
    private static final int HASH = 32;
    private static final int NONCE = 12;

    private Hpke() {}

    /// @param own the secret half of a key that was made for this message alone
    /// @return the public half of that, then what is encrypted
    static byte[] seal(byte[] reader, byte[] own, byte[] info, byte[] bound, byte[] content) {
        byte[] sent = point(own);
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, shared(own, reader, sent, reader), info, bound, content);
        return join(sent, sealed);
    }

    /// @throws IllegalArgumentException if it was not sealed for this key, info and bound bytes, or was changed
    static byte[] open(byte[] own, byte[] info, byte[] bound, byte[] sealed) {
        if (sealed.length < OVERHEAD) {
            throw new IllegalArgumentException("a sealed message must have at least %d bytes".formatted(OVERHEAD));
        }
        byte[] sent = Arrays.copyOf(sealed, KEY);
        byte[] shared = shared(own, sent, sent, point(own));
        return crypt(Cipher.DECRYPT_MODE, shared, info, bound, Arrays.copyOfRange(sealed, KEY, sealed.length));
    }

    static byte[] point(byte[] secret) {
        byte[] point = new byte[KEY];
        X25519.generatePublicKey(secret, 0, point, 0);
        return point;
    }

    private static byte[] shared(byte[] secret, byte[] other, byte[] sent, byte[] reader) {
        byte[] agreed = new byte[KEY];
        if (!X25519.calculateAgreement(secret, 0, other, 0, agreed, 0)) {
            throw new IllegalArgumentException("the peer's key has low order and is insecure");
        }
        byte[] extracted = extract(KEM, NONE, "eae_prk", agreed);
        return expand(KEM, extracted, "shared_secret", join(sent, reader), HASH);
    }

    private static byte[] crypt(int mode, byte[] shared, byte[] info, byte[] bound, byte[] text) {
        byte[] context =
                join(new byte[1], extract(SUITE, NONE, "psk_id_hash", NONE), extract(SUITE, NONE, "info_hash", info));
        byte[] secret = extract(SUITE, shared, "secret", NONE);
        try {
            var cipher = Cipher.getInstance("ChaCha20-Poly1305");
            cipher.init(
                    mode,
                    new SecretKeySpec(expand(SUITE, secret, "key", context, KEY), "ChaCha20"),
                    new IvParameterSpec(expand(SUITE, secret, "base_nonce", context, NONCE)));
            cipher.updateAAD(bound);
            return cipher.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("it was not sealed for this node and purpose, or was changed", e);
        }
    }

    private static byte[] extract(byte[] suite, byte[] salt, String label, byte[] material) {
        return mac(salt.length == 0 ? new byte[HASH] : salt, VERSION, suite, ascii(label), material);
    }

    /// One round: nothing here is longer than a hash.
    private static byte[] expand(byte[] suite, byte[] key, String label, byte[] info, int length) {
        byte[] size = {0, (byte) length};
        return Arrays.copyOf(mac(key, size, VERSION, suite, ascii(label), info, new byte[] {1}), length);
    }

    private static byte[] mac(byte[] key, byte[]... parts) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(join(parts));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available", e);
        }
    }

    private static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
