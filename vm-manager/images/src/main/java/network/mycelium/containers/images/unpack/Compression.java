package network.mycelium.containers.images.unpack;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import network.mycelium.containers.images.model.ImageFault;

/// How a layer is packed, told by its first bytes: what documents say of it is wrong too often.
public final class Compression {
    private static final int BUFFER = 1 << 16;

    private Compression() {}

    /// @return the archive itself
    /// @throws ImageFault if it is packed in a way that is not known here
    public static InputStream unpacked(InputStream packed) throws IOException {
        var in = new BufferedInputStream(packed, BUFFER);
        in.mark(4);
        byte[] magic = in.readNBytes(4);
        in.reset();
        if (magic.length < 4) {
            return in;
        }
        int first = (magic[0] & 0xff) << 24 | (magic[1] & 0xff) << 16 | (magic[2] & 0xff) << 8 | magic[3] & 0xff;
        if (first >>> 16 == 0x1f8b) {
            return new BufferedInputStream(new GZIPInputStream(in, BUFFER), BUFFER);
        }
        // A zstd stream may also begin with a skippable frame.
        if (first == 0x28b52ffd || (first & 0xf0ffffff) == 0x502a4d18) {
            return new BufferedInputStream(new ZstdStream(in), BUFFER);
        }
        if (first >>> 8 == 0x425a68 || first == 0xfd377a58) {
            throw new ImageFault(
                    "The layer is packed by bzip2 or xz, which images do not use. Pack it by gzip or zstd.");
        }
        return in;
    }
}
