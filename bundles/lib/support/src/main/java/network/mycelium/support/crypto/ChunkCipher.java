package network.mycelium.support.crypto;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.function.Function;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Encrypts or decrypts a long stream in authenticated chunks, as in the STREAM construction. Each nonce has the
/// chunk's number and whether it is the last one, so a chunk that was changed, moved or left out is detected before it
/// is used.
///
/// Every stream needs its own key, because every stream uses the same nonces. Not thread-safe.
public final class ChunkCipher {
    /// Bytes by which an encrypted chunk is longer than its content.
    public static final int TAG = 16;

    private static final int NONCE = 12;

    private final Cipher cipher;
    private final int mode;
    private final SecretKeySpec key;
    private final Function<byte[], AlgorithmParameterSpec> parameters;
    private final byte[] associated;
    private long number;

    private ChunkCipher(
            String name,
            int mode,
            SecretKeySpec key,
            Function<byte[], AlgorithmParameterSpec> parameters,
            byte[] associated) {
        try {
            this.cipher = Cipher.getInstance(name);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime lacks the cipher " + name, e);
        }
        this.mode = mode;
        this.key = key;
        this.parameters = parameters;
        this.associated = associated.clone();
    }

    /// AES-GCM.
    ///
    /// @param mode [Cipher#ENCRYPT_MODE] or [Cipher#DECRYPT_MODE]
    /// @param associated authenticated with each chunk, and not encrypted
    public static ChunkCipher aesGcm(int mode, byte[] key, byte[] associated) {
        return new ChunkCipher(
                "AES/GCM/NoPadding",
                mode,
                new SecretKeySpec(key, "AES"),
                nonce -> new GCMParameterSpec(TAG * Byte.SIZE, nonce),
                associated);
    }

    /// ChaCha20-Poly1305 with a key of 32 bytes.
    public static ChunkCipher chaCha20(int mode, byte[] key) {
        return new ChunkCipher(
                "ChaCha20-Poly1305", mode, new SecretKeySpec(key, "ChaCha20"), IvParameterSpec::new, new byte[0]);
    }

    /// Encrypts or decrypts the first `length` bytes as the next chunk.
    ///
    /// @throws GeneralSecurityException if a chunk to decrypt is not the one that was encrypted at this position
    public byte[] next(byte[] chunk, int length, boolean last) throws GeneralSecurityException {
        byte[] nonce = ByteBuffer.allocate(NONCE)
                .putInt(last ? 1 : 0)
                .putLong(number++)
                .array();
        cipher.init(mode, key, parameters.apply(nonce));
        cipher.updateAAD(associated);
        return cipher.doFinal(chunk, 0, length);
    }
}
