package network.mycelium.ipfs.core.unixfs;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import network.mycelium.libp2p.multiformats.Varint;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What a node of a file system says of itself: the message `Data` in the bytes of dag-pb.
///
/// @param data content of a file, target of a symlink, or which places of a trie are taken
/// @param size bytes of a file's content, with all below it
/// @param sizes the same of each link
/// @param hash by which a trie is made
/// @param fanout how many places it has
/// @param mode permissions and more, as POSIX has them
public record UnixFs(
        Type type,
        Optional<byte[]> data,
        OptionalLong size,
        List<Long> sizes,
        OptionalLong hash,
        OptionalLong fanout,
        OptionalInt mode,
        Optional<Time> modified) {
    /// In the order of their numbers.
    public enum Type {
        /// A leaf of old files.
        RAW,
        DIRECTORY,
        FILE,
        METADATA,
        SYMLINK,
        HAMT_SHARD
    }

    /// @param nanos 0 to 999,999,999
    public record Time(long seconds, int nanos) {
        public Time {
            if (nanos < 0 || nanos > 999_999_999) {
                throw new IllegalArgumentException("the nanoseconds of a time must be below one billion, not " + nanos);
            }
        }
    }

    public UnixFs {
        sizes = List.copyOf(sizes);
    }

    static UnixFs of(Type type, Optional<byte[]> data, OptionalLong size, List<Long> sizes) {
        return new UnixFs(
                type,
                data,
                size,
                sizes,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalInt.empty(),
                Optional.empty());
    }

    UnixFs with(Metadata said) {
        return new UnixFs(type, data, size, sizes, hash, fanout, said.mode(), said.modified());
    }

    public byte[] encode() {
        var out = new ProtoWriter().varint(1, type.ordinal());
        data.ifPresent(bytes -> out.bytes(2, bytes));
        size.ifPresent(value -> out.varint(3, value));
        sizes.forEach(value -> out.varint(4, value));
        hash.ifPresent(value -> out.varint(5, value));
        fanout.ifPresent(value -> out.varint(6, value));
        mode.ifPresent(value -> out.varint(7, Integer.toUnsignedLong(value)));
        modified.ifPresent(time -> out.message(8, time(time)));
        return out.toBytes();
    }

    private static ProtoWriter time(Time time) {
        var out = new ProtoWriter().varint(1, time.seconds());
        return time.nanos() == 0 ? out : out.fixed32(2, time.nanos());
    }

    /// @throws IllegalArgumentException if it is none
    public static UnixFs decode(byte[] bytes) {
        Type type = null;
        byte[] data = null;
        OptionalLong size = OptionalLong.empty();
        List<Long> sizes = new ArrayList<>();
        OptionalLong hash = OptionalLong.empty();
        OptionalLong fanout = OptionalLong.empty();
        OptionalInt mode = OptionalInt.empty();
        Optional<Time> modified = Optional.empty();
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> type = type(in.varint());
                case 2 -> data = in.bytes();
                case 3 -> size = OptionalLong.of(length(in.varint()));
                case 4 -> addSizes(in, sizes);
                case 5 -> hash = OptionalLong.of(in.varint());
                case 6 -> fanout = OptionalLong.of(in.varint());
                case 7 -> mode = OptionalInt.of((int) in.varint());
                case 8 -> modified = Optional.of(time(in.message()));
                default -> {}
            }
        }
        if (type == null) {
            throw new IllegalArgumentException("a UnixFS node has no type");
        }
        return new UnixFs(type, Optional.ofNullable(data), size, sizes, hash, fanout, mode, modified);
    }

    /// Protobuf lets a writer pack a repeated number into one field of bytes.
    private static void addSizes(ProtoReader in, List<Long> sizes) {
        long size;
        try {
            size = in.varint();
        } catch (IllegalArgumentException notVarint) {
            for (ByteBuffer packed = in.view(); packed.hasRemaining(); ) {
                sizes.add(Varint.read(packed));
            }
            return;
        }
        sizes.add(length(size));
    }

    private static Type type(long number) {
        if (number < 0 || number >= Type.values().length) {
            throw new IllegalArgumentException("unknown UnixFS node type %d".formatted(number));
        }
        return Type.values()[(int) number];
    }

    private static long length(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("the file size is out of range");
        }
        return value;
    }

    private static Time time(ProtoReader in) {
        long seconds = 0;
        int nanos = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> seconds = in.varint();
                case 2 -> {
                    nanos = in.fixed32();
                    if (nanos == 0) {
                        throw new IllegalArgumentException("a time must omit its nanoseconds if they are zero");
                    }
                }
                default -> {}
            }
        }
        return new Time(seconds, nanos);
    }
}
