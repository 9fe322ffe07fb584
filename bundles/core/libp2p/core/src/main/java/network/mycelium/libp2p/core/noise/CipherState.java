package network.mycelium.libp2p.core.noise;

import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.crypto.Cipher;
import javax.crypto.NoSuchPaddingException;
import javax.crypto.spec.SecretKeySpec;

/// One direction's key and counter (Noise specification, revision 34, section 5.1). The counter is the nonce, so a
/// message that is lost, repeated or out of order does not decrypt. One thread at a time.
public final class CipherState {
    /// Bytes that a sealed message is longer than its content.
    public static final int TAG = 16;

    /// The JDK opens AES in place by a new array that is as long as all of `out`. These are used instead: as many as
    /// work at once.
    private static final Deque<byte[]> BESIDE = new ConcurrentLinkedDeque<>();

    private final Aead aead;
    private final SecretKeySpec key;
    private long counter;

    CipherState(Aead aead, byte[] key, long counter) {
        this.aead = aead;
        this.key = aead.key(key);
        this.counter = counter;
    }

    Aead aead() {
        return aead;
    }

    /// @return bytes written: `length` and the tag
    /// @throws NoiseException when the last nonce has been used: the connection must end
    public int seal(byte[] ad, byte[] in, int offset, int length, byte[] out, int to) throws NoiseException {
        return run(Cipher.ENCRYPT_MODE, ad, in, offset, length, out, to);
    }

    /// @return bytes written: `length` without the tag
    /// @throws NoiseException if it was not sealed by the other side's same key and counter
    public int open(byte[] ad, byte[] in, int offset, int length, byte[] out, int to) throws NoiseException {
        if (in != out || aead != Aead.AES_GCM) {
            return run(Cipher.DECRYPT_MODE, ad, in, offset, length, out, to);
        }
        byte[] kept = BESIDE.pollFirst();
        byte[] beside = kept == null ? new byte[NoiseHandshake.MAX_MESSAGE] : kept;
        try {
            int written = run(Cipher.DECRYPT_MODE, ad, in, offset, length, beside, 0);
            System.arraycopy(beside, 0, out, to, written);
            return written;
        } finally {
            BESIDE.addFirst(beside);
        }
    }

    private int run(int mode, byte[] ad, byte[] in, int offset, int length, byte[] out, int to) throws NoiseException {
        if (counter == aead.end()) {
            throw new NoiseException("All nonces of a connection are used up");
        }
        Deque<Cipher> idle = aead.idle(mode);
        try {
            Cipher cipher = idle.pollFirst();
            if (cipher == null) {
                cipher = Cipher.getInstance(aead.algorithm());
            }
            cipher.init(mode, key, aead.nonce(counter));
            if (ad.length > 0) {
                cipher.updateAAD(ad);
            }
            int written = cipher.doFinal(in, offset, length, out, to);
            // One that failed is not used again: it may be in the middle of something.
            idle.addFirst(cipher);
            counter++;
            return written;
        } catch (NoSuchAlgorithmException | NoSuchPaddingException e) {
            throw new IllegalStateException("This Java has no " + aead.algorithm(), e);
        } catch (GeneralSecurityException e) {
            throw new NoiseException("A message was modified, replayed or lost in transit", e);
        }
    }
}
