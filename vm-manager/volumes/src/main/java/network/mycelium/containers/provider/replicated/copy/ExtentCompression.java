package network.mycelium.containers.provider.replicated.copy;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/// Compresses the extents of a rebuild. Between homes the link limits its speed, and much of a database is zeros.
final class ExtentCompression {
    /// A nearer copy is on a LAN, which is faster than compression on a small CPU.
    private static final Duration FAR = Duration.ofMillis(5);

    private ExtentCompression() {}

    static boolean pays(Optional<Duration> roundTrip) {
        return roundTrip.filter(time -> time.compareTo(FAR) >= 0).isPresent();
    }

    /// Empty unless it saves an eighth.
    static Optional<byte[]> deflate(byte[] data) {
        try (var deflater = new Deflater(Deflater.BEST_SPEED)) {
            deflater.setInput(data);
            deflater.finish();
            byte[] out = new byte[data.length - data.length / 8];
            int length = deflater.deflate(out);
            return deflater.finished() ? Optional.of(Arrays.copyOf(out, length)) : Optional.empty();
        }
    }

    /// @throws IOException if it is damaged, or larger than an extent
    static byte[] inflate(byte[] data) throws IOException {
        try (var inflater = new Inflater()) {
            inflater.setInput(data);
            byte[] out = new byte[CopyFile.EXTENT];
            int length = inflater.inflate(out);
            if (!inflater.finished()) {
                throw new IOException("invalid request: the compressed extent is truncated or too large");
            }
            return length == out.length ? out : Arrays.copyOf(out, length);
        } catch (DataFormatException e) {
            throw new IOException("invalid request: " + e.getMessage(), e);
        }
    }
}
