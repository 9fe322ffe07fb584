package network.mycelium.ipfs.core.car;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.libp2p.multiformats.Varint;

/// Writes a CAR of version 2: the blocks as in version 1, then an index for random access. The index has the format
/// `MultihashIndexSorted`, which go-car writes and reads. It uses about 60 bytes of memory per block. Not thread-safe.
/// The caller closes the stream.
public final class IndexedCarWriter {
    private static final byte[] VERSION = HexFormat.of().parseHex("0aa16776657273696f6e02");
    /// Version, characteristics, three numbers.
    private static final int HEADER = VERSION.length + 16 + 3 * Long.BYTES;

    private static final int FORMAT = 0x0401;

    private final OutputStream out;
    private final CarWriter blocks;
    /// Digests with where their blocks are, by the code of the hash and then by their length.
    private final Map<Long, Map<Integer, List<byte[]>>> places = new TreeMap<>();

    /// Writes zeros in place of the header, which nobody knows yet.
    ///
    /// @param roots what the file is about; none is allowed
    public IndexedCarWriter(OutputStream out, List<Cid> roots) throws IOException {
        this.out = out;
        out.write(new byte[HEADER]);
        this.blocks = new CarWriter(out, roots);
    }

    public void put(Block block) throws IOException {
        Multihash hash = block.cid().hash();
        // Who has such a name has its block.
        if (hash.code() != Multicodec.IDENTITY.code()) {
            byte[] place = ByteBuffer.allocate(hash.digest().length + Long.BYTES)
                    .order(LITTLE_ENDIAN)
                    .put(hash.digest())
                    .putLong(blocks.written())
                    .array();
            places.computeIfAbsent(hash.code(), code -> new TreeMap<>())
                    .computeIfAbsent(place.length, length -> new ArrayList<>())
                    .add(place);
        }
        blocks.put(block);
    }

    /// Writes the index.
    ///
    /// @return the header, which takes the place of as many zeros at the beginning of the file
    public byte[] finish() throws IOException {
        out.write(Varint.of(FORMAT));
        out.write(number(places.size()));
        for (Map.Entry<Long, Map<Integer, List<byte[]>>> hash : places.entrySet()) {
            out.write(ByteBuffer.allocate(8)
                    .order(LITTLE_ENDIAN)
                    .putLong(hash.getKey())
                    .array());
            out.write(number(hash.getValue().size()));
            for (Map.Entry<Integer, List<byte[]>> same : hash.getValue().entrySet()) {
                int length = same.getKey();
                List<byte[]> sorted = same.getValue();
                sorted.sort(Arrays::compareUnsigned);
                out.write(ByteBuffer.allocate(12)
                        .order(LITTLE_ENDIAN)
                        .putInt(length)
                        .putLong((long) length * sorted.size())
                        .array());
                for (byte[] place : sorted) {
                    out.write(place);
                }
            }
        }
        return ByteBuffer.allocate(HEADER)
                .order(LITTLE_ENDIAN)
                .put(VERSION)
                .putLong(0)
                .putLong(0)
                .putLong(HEADER)
                .putLong(blocks.written())
                .putLong(HEADER + blocks.written())
                .array();
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(4).order(LITTLE_ENDIAN).putInt(value).array();
    }
}
