package network.mycelium.ram.provider.path;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.libp2p.multiformats.Varint;

/// Keeps nodes between from reading and changing one direction of a stream: AES-256-GCM, with a key for this direction
/// of this stream alone. The nonce is the number of the message. One thread at a time.
final class Seal {
    /// Bytes that a message grows by.
    private static final int TAG = 16;

    /// Bytes of a message's length.
    private static final int MAX_LENGTH = 5;

    private static final int NONCE = 12;
    /// Where its last eight bytes begin.
    private static final int NUMBER = 4;

    private final Cipher cipher;
    private final SecretKeySpec key;
    private long number;
    private ByteBuffer sealed = ByteBuffer.allocate(0);

    /// @param direction 0 to the backup, 1 from it
    /// @param salts of this stream; the sealing side must have generated one at random, or a nonce is reused
    Seal(byte[] secret, int direction, byte[]... salts) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
            for (byte[] salt : salts) {
                mac.update(salt);
            }
            mac.update((byte) direction);
            this.key = new SecretKeySpec(mac.doFinal(), "AES");
            this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC or AES is not available", e);
        }
    }

    private void next(int mode) throws GeneralSecurityException {
        byte[] nonce = ByteBuffer.allocate(NONCE).putLong(NUMBER, number++).array();
        cipher.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG, nonce));
    }

    /// @param frame a message after its length
    /// @return the same, sealed; valid until the next call
    ByteBuffer seal(ByteBuffer frame) {
        Varint.read(frame);
        int most = frame.remaining() + TAG + MAX_LENGTH;
        if (sealed.capacity() < most) {
            sealed = ByteBuffer.allocate(2 * most);
        }
        try {
            next(Cipher.ENCRYPT_MODE);
            sealed.clear().put(Varint.of(frame.remaining() + TAG));
            cipher.doFinal(frame, sealed);
            return sealed.flip();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot encrypt a message", e);
        }
    }

    /// Opens a message where it stands.
    ///
    /// @return how long it is then
    /// @throws IOException if it was changed, left out or doubled on its way
    int open(byte[] message, int length) throws IOException {
        try {
            next(Cipher.DECRYPT_MODE);
            return cipher.doFinal(message, 0, length, message, 0);
        } catch (GeneralSecurityException e) {
            throw new IOException("a relayed message failed authentication", e);
        }
    }
}
