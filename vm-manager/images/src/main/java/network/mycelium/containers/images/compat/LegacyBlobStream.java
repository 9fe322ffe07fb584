package network.mycelium.containers.images.compat;

import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// The rest of a blob, which follows a response of `/mycelium/images/1`. Earlier releases transfer blobs only this way.
public final class LegacyBlobStream extends FilterInputStream {
    private static final int BUFFER = 1 << 16;

    private final Closeable link;
    private long left;

    /// @param link is closed with this stream
    /// @param left the bytes that the response announced
    public LegacyBlobStream(InputStream in, Closeable link, long left) {
        super(in);
        this.link = link;
        this.left = left;
    }

    public static void send(Path file, long offset, OutputStream out) throws IOException {
        try (InputStream blob = Files.newInputStream(file)) {
            blob.skipNBytes(offset);
            byte[] buffer = new byte[BUFFER];
            for (int n; (n = blob.read(buffer)) > 0; ) {
                out.write(buffer, 0, n);
            }
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int n = left <= 0 ? -1 : in.read(buffer, offset, (int) Math.min(length, left));
        left -= Math.max(0, n);
        return n;
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
