package network.mycelium.containers.images.unpack;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;

/// Hashes what is read, and ends what is more than it may be. Threading: one reader.
final class Metered extends FilterInputStream {
    private final MessageDigest algorithm = Digest.algorithm();
    private final long max;
    private long count;

    Metered(InputStream in, long max) {
        super(in);
        this.max = max;
    }

    /// Of all that was read.
    Digest digest() {
        return Digest.of(algorithm);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int n = in.read(buffer, offset, length);
        if (n > 0) {
            algorithm.update(buffer, offset, n);
            count += n;
        }
        if (count > max) {
            throw new ImageFault("The layer unpacks to more than %d MiB.".formatted(max >> 20));
        }
        return n;
    }

    /// Nothing is passed over unseen.
    @Override
    public long skip(long n) throws IOException {
        byte[] passed = new byte[(int) Math.min(n, 8192)];
        return Math.max(0, read(passed, 0, passed.length));
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
