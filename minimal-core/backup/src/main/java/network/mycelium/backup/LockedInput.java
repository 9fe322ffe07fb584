package network.mycelium.backup;

import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import network.mycelium.support.crypto.ChunkCipher;
import network.mycelium.support.crypto.ChunkInput;

/// Decrypts what [LockedOutput] wrote. It gives no byte that was not checked, and an end only where there was one.
final class LockedInput extends ChunkInput {
    private final InputStream in;
    private final ChunkCipher cipher;
    /// Encrypted, read one ahead: nothing else tells which one is the last.
    private byte[] ahead;

    private boolean first = true;
    private boolean ended;

    /// @param in behind [LockedFormat#MAGIC]
    LockedInput(InputStream in, char[] passphrase) throws IOException {
        this.in = in;
        byte[] salt = in.readNBytes(LockedFormat.SALT);
        if (salt.length < LockedFormat.SALT) {
            throw new BackupException("It is cut off: take another backup.");
        }
        this.cipher = LockedFormat.cipher(Cipher.DECRYPT_MODE, passphrase, salt);
        this.ahead = in.readNBytes(LockedFormat.SEALED);
    }

    @Override
    protected byte[] next() throws IOException {
        if (ended) {
            return null;
        }
        byte[] present = ahead;
        ahead = present.length < LockedFormat.SEALED ? new byte[0] : in.readNBytes(LockedFormat.SEALED);
        ended = ahead.length == 0;
        try {
            byte[] chunk = cipher.next(present, present.length, ended);
            first = false;
            return chunk;
        } catch (GeneralSecurityException e) {
            throw new BackupException(
                    first
                            ? "Wrong passphrase, or the file is damaged at its beginning."
                            : "It is cut off or damaged: take another backup.",
                    e);
        }
    }
}
