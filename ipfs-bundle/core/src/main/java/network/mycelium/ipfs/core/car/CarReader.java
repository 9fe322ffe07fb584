package network.mycelium.ipfs.core.car;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Int;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.libp2p.multiformats.Varint;

/// Reads a CAR of version 1 or 2 block by block, and verifies each against its CID. The index of version 2 is not read.
/// Not thread-safe. The caller closes the stream.
public final class CarReader {
    private static final int MAX_HEADER = 1 << 20;
    private static final int MAX_CID = 168;
    /// Of version 2: characteristics, then where the blocks begin, how many bytes they are, and where the index begins.
    private static final int SECOND_HEADER = 40;

    private final InputStream in;
    private final List<Cid> roots;
    private long left = Long.MAX_VALUE;
    private boolean endIsKnown;

    /// @throws IllegalArgumentException if it is no CAR
    public CarReader(InputStream in) throws IOException {
        this.in = in;
        Map<String, Ipld> header = header();
        if (version(header) == 2) {
            enter();
            header = header();
        }
        if (version(header) != 1 || !(header.get("roots") instanceof Items(List<Ipld> links))) {
            throw new IllegalArgumentException("This CAR has an unknown version or header");
        }
        this.roots = links.stream()
                .map(link -> {
                    if (link instanceof Ipld.Link(Cid cid)) {
                        return cid;
                    }
                    throw new IllegalArgumentException("This CAR has a root that is not a link");
                })
                .toList();
    }

    private static long version(Map<String, Ipld> header) {
        return header.get("version") instanceof Int(var version) ? version.longValue() : 0;
    }

    private Map<String, Ipld> header() throws IOException {
        byte[] bytes = section(MAX_HEADER).orElseThrow(() -> new IllegalArgumentException("This CAR is empty"));
        if (DagCbor.decodeLoose(bytes) instanceof Fields(Map<String, Ipld> fields)) {
            return fields;
        }
        throw new IllegalArgumentException("This CAR has no header");
    }

    /// To the blocks of a CAR of version 2.
    private void enter() throws IOException {
        ByteBuffer second = ByteBuffer.wrap(take(SECOND_HEADER)).order(ByteOrder.LITTLE_ENDIAN);
        long begin = second.getLong(16);
        long size = second.getLong(24);
        // The first header has 11 bytes.
        long before = begin - SECOND_HEADER - 11;
        if (before < 0 || size < 0) {
            throw new IllegalArgumentException("This CAR has an invalid data offset");
        }
        try {
            in.skipNBytes(before);
        } catch (EOFException e) {
            throw new IllegalArgumentException("This CAR is truncated", e);
        }
        left = size;
        endIsKnown = true;
    }

    public List<Cid> roots() {
        return roots;
    }

    /// @return empty at the end
    /// @throws IllegalArgumentException if it is damaged: a block is cut off, too long, or not what its name says
    public Optional<Block> next() throws IOException {
        Optional<Block> block = nextUnverified();
        if (block.isPresent() && !block.get().isGenuine()) {
            throw new IllegalArgumentException(
                    "The block %s does not match its CID".formatted(block.get().cid()));
        }
        return block;
    }

    /// As [#next], for a caller that checks the hash itself and so needs no hash library.
    public Optional<Block> nextUnverified() throws IOException {
        Optional<byte[]> section = section(Block.MAX + MAX_CID);
        if (section.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = section.get();
        int name = nameLength(bytes);
        return Optional.of(
                new Block(Cid.parse(Arrays.copyOf(bytes, name)), Arrays.copyOfRange(bytes, name, bytes.length)));
    }

    private static int nameLength(byte[] section) {
        var in = ByteBuffer.wrap(section);
        boolean isFirst = section.length >= 2 && section[0] == 0x12 && section[1] == 0x20;
        if (!isFirst) {
            Varint.read(in);
            Varint.read(in);
        }
        Multihash.read(in);
        return in.position();
    }

    private Optional<byte[]> section(int most) throws IOException {
        if (left == 0) {
            return Optional.empty();
        }
        int first = in.read();
        if (first < 0) {
            if (endIsKnown) {
                throw new IllegalArgumentException("This CAR is truncated");
            }
            return Optional.empty();
        }
        long size = first & 0x7f;
        int bytes = 1;
        for (int next = first; next > 0x7f; bytes++) {
            next = in.read();
            if (next < 0 || bytes > 4) {
                throw new IllegalArgumentException("This CAR is truncated or corrupt");
            }
            size |= (long) (next & 0x7f) << 7 * bytes;
        }
        if (size == 0 || size > most || size > left - bytes) {
            throw new IllegalArgumentException(
                    "This CAR has a section of %d bytes; the limit is %d".formatted(size, most));
        }
        left -= bytes + size;
        return Optional.of(take((int) size));
    }

    private byte[] take(int size) throws IOException {
        byte[] bytes = in.readNBytes(size);
        if (bytes.length < size) {
            throw new IllegalArgumentException("This CAR is truncated");
        }
        return bytes;
    }
}
