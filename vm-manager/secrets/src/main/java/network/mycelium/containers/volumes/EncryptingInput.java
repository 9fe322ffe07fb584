package network.mycelium.containers.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import network.mycelium.support.crypto.ChunkInput;

/// What another stream has, encrypted as [Pieces] tells.
final class EncryptingInput extends ChunkInput {
    private final InputStream plain;
    private final byte[] salt = new byte[Pieces.SALT];
    private final Pieces pieces;
    private boolean begun;
    private boolean ended;

    EncryptingInput(InputStream plain, byte[] key) {
        this.plain = plain;
        new SecureRandom().nextBytes(salt);
        this.pieces = new Pieces(Cipher.ENCRYPT_MODE, key, salt);
    }

    @Override
    protected byte[] next() throws IOException {
        if (!begun) {
            begun = true;
            return salt;
        }
        if (ended) {
            return null;
        }
        byte[] piece = plain.readNBytes(Pieces.PLAIN);
        ended = piece.length < Pieces.PLAIN;
        return pieces.next(piece, piece.length, ended);
    }

    @Override
    public void close() throws IOException {
        plain.close();
    }
}
