package network.mycelium.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import network.mycelium.support.crypto.ChunkCipher;

/// Encrypts what is written: see [LockedFormat]. Closing it writes the last chunk, and leaves the stream below open.
final class LockedOutput extends OutputStream {
    private final OutputStream out;
    private final ChunkCipher cipher;
    private final byte[] chunk = new byte[LockedFormat.CHUNK];
    private int length;
    private boolean closed;

    LockedOutput(OutputStream out, char[] passphrase) throws IOException {
        this.out = out;
        byte[] salt = new byte[LockedFormat.SALT];
        new SecureRandom().nextBytes(salt);
        this.cipher = LockedFormat.cipher(Cipher.ENCRYPT_MODE, passphrase, salt);
        out.write(LockedFormat.MAGIC);
        out.write(salt);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        for (int done = 0; done < count; ) {
            // A full one waits until there is more: it may be the last.
            if (length == chunk.length) {
                emit(false);
            }
            int taken = Math.min(count - done, chunk.length - length);
            System.arraycopy(bytes, offset + done, chunk, length, taken);
            length += taken;
            done += taken;
        }
    }

    private void emit(boolean last) throws IOException {
        try {
            out.write(cipher.next(chunk, length, last));
            length = 0;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Encrypting fails for no content", e);
        }
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            emit(true);
        }
    }
}
