package network.mycelium.containers.volumes;

import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.support.crypto.ChunkCipher;

/// Encrypts a long stream in pieces with ChaCha20-Poly1305. A modified, moved or missing piece is detected before any
/// of it is used. Each stream begins with a random salt, from which its key is derived.
///
/// ```
/// 32 random bytes, then pieces: 64 KiB and 16 bytes each, the last one shorter and marked as the last
/// ```
final class Pieces {
    static final int SALT = 32;
    static final int PLAIN = 64 << 10;
    static final int SEALED = PLAIN + ChunkCipher.TAG;

    private final ChunkCipher cipher;

    /// @param key 32 bytes or more
    Pieces(int mode, byte[] key, byte[] salt) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            this.cipher = ChunkCipher.chaCha20(mode, mac.doFinal(salt));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available", e);
        }
    }

    byte[] next(byte[] piece, int length, boolean last) throws IOException {
        try {
            return cipher.next(piece, length, last);
        } catch (GeneralSecurityException e) {
            throw new IOException("a stored volume was encrypted under another key, modified or truncated", e);
        }
    }
}
