package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.cdc.FastCdc;

/// How files are split into chunks. The same chunking gives the same CIDs.
///
/// @param byContent whether cuts follow from the content: see [FastCdc]
/// @param size bytes of each piece; if they follow from the content, of most: a power of two
public record Chunking(boolean byContent, int size) {
    /// The largest piece, in bytes. Others take blocks of twice that size, but should not have to.
    public static final int MAX = 1 << 20;

    private static final int MIN_BY_CONTENT = 1 << 10;
    /// For each byte value, the first eight bytes of its SHA-256, big-endian.
    private static final long[] GEAR = IntStream.range(0, 256)
            .mapToObj(value -> Multihash.digest(Multicodec.SHA2_256, new byte[] {(byte) value}))
            .mapToLong(hash -> ByteBuffer.wrap(hash.digest()).getLong())
            .toArray();

    private static final int SMALL = 16 << 10;
    private static final Pattern TEXT = Pattern.compile("(size|fastcdc)-([1-9][0-9]{0,6})");

    public Chunking {
        if (size < 1 || size > MAX) {
            throw new IllegalArgumentException("The chunk size must be 1 to %d bytes, not %d.".formatted(MAX, size));
        }
        if (byContent && (size < MIN_BY_CONTENT || size > MAX / FastCdc.SPREAD || Integer.bitCount(size) != 1)) {
            throw new IllegalArgumentException(
                    "The size of content-defined chunks must be a power of two from %d to %d bytes, not %d."
                            .formatted(MIN_BY_CONTENT, MAX / FastCdc.SPREAD, size));
        }
    }

    /// Reads `size-262144` and `fastcdc-262144`.
    ///
    /// @throws IllegalArgumentException if it is neither
    public static Chunking parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "Invalid chunker '%s': expected size-BYTES or fastcdc-BYTES.".formatted(text));
        }
        return new Chunking(parts.group(1).equals("fastcdc"), Integer.parseInt(parts.group(2)));
    }

    /// Starts to split a file. The caller closes the stream.
    public Chunker cut(InputStream content) {
        return byContent ? new FastCdc(content, size, GEAR)::next : () -> piece(content);
    }

    /// As `readNBytes`, which takes twice the memory for a large piece: that of a small file takes no more than it
    /// needs.
    private byte[] piece(InputStream content) throws IOException {
        byte[] begin = content.readNBytes(Math.min(size, SMALL));
        if (begin.length < SMALL) {
            return begin;
        }
        byte[] piece = Arrays.copyOf(begin, size);
        int length = SMALL + content.readNBytes(piece, SMALL, size - SMALL);
        return length < size ? Arrays.copyOf(piece, length) : piece;
    }

    @Override
    public String toString() {
        return (byContent ? "fastcdc-" : "size-") + size;
    }
}
