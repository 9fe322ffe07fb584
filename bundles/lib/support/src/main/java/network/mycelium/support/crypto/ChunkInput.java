package network.mycelium.support.crypto;

import java.io.IOException;
import java.io.InputStream;

/// A stream that is produced chunk by chunk. Not thread-safe.
public abstract class ChunkInput extends InputStream {
    private static final byte[] NOTHING = {};

    private byte[] chunk = NOTHING;
    private int at;

    /// The next chunk, which may be empty; null at the end, however often it is called.
    protected abstract byte[] next() throws IOException;

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (at == chunk.length) {
            byte[] following = next();
            if (following == null) {
                return -1;
            }
            chunk = following;
            at = 0;
        }
        int n = Math.min(length, chunk.length - at);
        System.arraycopy(chunk, at, buffer, offset, n);
        at += n;
        return n;
    }
}
