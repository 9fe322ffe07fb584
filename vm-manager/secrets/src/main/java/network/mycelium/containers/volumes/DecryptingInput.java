package network.mycelium.containers.volumes;

import java.io.IOException;
import java.io.InputStream;
import javax.crypto.Cipher;
import network.mycelium.support.crypto.ChunkInput;

/// What was encrypted by [EncryptingInput]. Its end comes only if nothing is missing.
final class DecryptingInput extends ChunkInput {
    private final InputStream sealed;
    private final byte[] key;
    private Pieces pieces;
    private boolean ended;

    DecryptingInput(InputStream sealed, byte[] key) {
        this.sealed = sealed;
        this.key = key.clone();
    }

    @Override
    protected byte[] next() throws IOException {
        if (ended) {
            return null;
        }
        if (pieces == null) {
            pieces = new Pieces(Cipher.DECRYPT_MODE, key, sealed.readNBytes(Pieces.SALT));
        }
        byte[] piece = sealed.readNBytes(Pieces.SEALED);
        ended = piece.length < Pieces.SEALED;
        return pieces.next(piece, piece.length, ended);
    }

    @Override
    public void close() throws IOException {
        sealed.close();
    }
}
