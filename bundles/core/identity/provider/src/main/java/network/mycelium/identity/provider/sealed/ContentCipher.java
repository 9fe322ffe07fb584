package network.mycelium.identity.provider.sealed;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Encrypts a content under a key of its own: `Content` of `sealed.proto`.
final class ContentCipher {
    private static final int KEY = 32;
    private static final int NONCE = 12;
    private static final int BLOCK = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    private ContentCipher() {}

    static byte[] newKey() {
        byte[] key = new byte[KEY];
        RANDOM.nextBytes(key);
        return key;
    }

    static byte[] encrypt(byte[] key, byte[] value) {
        byte[] padding = new byte[BLOCK - 1 - (value.length + BLOCK - 1) % BLOCK];
        byte[] nonce = new byte[NONCE];
        RANDOM.nextBytes(nonce);
        byte[] plain = new ProtoWriter().bytes(1, value).bytes(2, padding).toBytes();
        byte[] encrypted = crypt(Cipher.ENCRYPT_MODE, key, nonce, plain);
        byte[] all = Arrays.copyOf(nonce, NONCE + encrypted.length);
        System.arraycopy(encrypted, 0, all, NONCE, encrypted.length);
        return all;
    }

    /// @throws IllegalArgumentException if it was encrypted under another key, or changed
    static byte[] decrypt(byte[] key, byte[] encrypted) {
        if (encrypted.length < NONCE) {
            throw new IllegalArgumentException("the content is truncated");
        }
        byte[] text = Arrays.copyOfRange(encrypted, NONCE, encrypted.length);
        var in = new ProtoReader(crypt(Cipher.DECRYPT_MODE, key, Arrays.copyOf(encrypted, NONCE), text));
        byte[] value = {};
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                value = in.bytes();
            }
        }
        return value;
    }

    private static byte[] crypt(int mode, byte[] key, byte[] nonce, byte[] text) {
        try {
            var cipher = Cipher.getInstance("ChaCha20-Poly1305");
            cipher.init(mode, new SecretKeySpec(key, "ChaCha20"), new IvParameterSpec(nonce));
            return cipher.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the content was encrypted under another key, or changed", e);
        }
    }
}
