package network.mycelium.backup;

import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;

/// Decrypts what [LockedOutput] wrote. It gives no byte that was not checked, and an end only where there was one.
final class LockedInput extends InputStream {
    private static final int FULL = ChunkCipher.CHUNK + ChunkCipher.TAG;

    private final InputStream in;
    private final ChunkCipher cipher;
    /// Encrypted, read one ahead: nothing else tells which one is the last.
    private byte[] ahead;

    private byte[] chunk = {};
    private int at;
    private boolean first = true;
    private boolean ended;

    /// @param in behind [ChunkCipher#MAGIC]
    LockedInput(InputStream in, char[] passphrase) throws IOException {
        this.in = in;
        byte[] salt = in.readNBytes(ChunkCipher.SALT);
        if (salt.length < ChunkCipher.SALT) {
            throw new BackupException("It is cut off: take another backup.");
        }
        this.cipher = new ChunkCipher(Cipher.DECRYPT_MODE, passphrase, salt);
        this.ahead = in.readNBytes(FULL);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        while (at == chunk.length) {
            if (ended) {
                return -1;
            }
            next();
        }
        int given = Math.min(count, chunk.length - at);
        System.arraycopy(chunk, at, into, offset, given);
        at += given;
        return given;
    }

    private void next() throws IOException {
        byte[] present = ahead;
        ahead = present.length < FULL ? new byte[0] : in.readNBytes(FULL);
        ended = ahead.length == 0;
        try {
            chunk = cipher.next(present, present.length, ended);
            at = 0;
            first = false;
        } catch (GeneralSecurityException e) {
            throw new BackupException(
                    first
                            ? "Wrong passphrase, or the file is damaged at its beginning."
                            : "It is cut off or damaged: take another backup.",
                    e);
        }
    }
}
