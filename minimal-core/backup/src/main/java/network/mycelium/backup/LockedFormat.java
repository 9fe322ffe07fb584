package network.mycelium.backup;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import network.mycelium.support.crypto.ChunkCipher;

/// The format of a locked backup: chunks of AES-256-GCM, under a key from PBKDF2 (RFC 8018, HMAC-SHA-256).
final class LockedFormat {
    /// What a locked file begins with; then come the salt and the chunks.
    static final byte[] MAGIC = "mycelium-backup-1\n".getBytes(StandardCharsets.US_ASCII);

    static final int SALT = 16;
    static final int CHUNK = 64 << 10;
    static final int SEALED = CHUNK + ChunkCipher.TAG;

    /// As OWASP's Password Storage Cheat Sheet asks for with this hash: about half a second.
    private static final int ITERATIONS = 600_000;

    private static final int KEY_BITS = 256;

    private LockedFormat() {}

    /// @param salt of this file alone: with the same key, nonces would repeat
    static ChunkCipher cipher(int mode, char[] passphrase, byte[] salt) {
        var asked = new PBEKeySpec(passphrase, salt, ITERATIONS, KEY_BITS);
        try {
            var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(asked);
            return ChunkCipher.aesGcm(mode, key.getEncoded(), MAGIC);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java has PBKDF2", e);
        } finally {
            asked.clearPassword();
        }
    }
}
