package network.mycelium.repository.provider.cache;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.List;
import network.mycelium.files.Sha256;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;

/// The bytes of a bundle, verified as they are read. If they differ from the index, the reader gets an exception
/// instead of the end. So the verified bytes are those that were read, even if the file changed meanwhile.
public final class VerifiedStream extends InputStream {
    private final InputStream in;
    private final BundleRef bundle;
    private final MessageDigest digest = Sha256.start();
    private long count;
    private boolean verified;

    public VerifiedStream(InputStream in, BundleRef bundle) {
        this.in = in;
        this.bundle = bundle;
    }

    /// A delta in the form in which sources fetch files and this stream verifies them.
    public static BundleRef reference(BundleRef bundle, BundleDelta delta) {
        return new BundleRef(
                bundle.symbolicName() + ".delta",
                bundle.version(),
                delta.sha256(),
                delta.size(),
                delta.location(),
                bundle.publisher(),
                "",
                "",
                List.of());
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int n = in.read(buffer, offset, length);
        if (n < 0) {
            verify();
            return n;
        }
        digest.update(buffer, offset, n);
        count += n;
        if (count > bundle.size()) {
            throw new IOException("it is longer than the %d bytes that the index says".formatted(bundle.size()));
        }
        return n;
    }

    private void verify() throws IOException {
        if (verified) {
            return;
        }
        if (count < bundle.size()) {
            throw new IOException("it ended after %d of %d bytes".formatted(count, bundle.size()));
        }
        if (!Sha256.finish(digest).equals(bundle.sha256())) {
            throw new IOException("its digest is not the one in the index");
        }
        verified = true;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
