package network.mycelium.ipfs.core.bitswap;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.multiformats.Varint;
import network.mycelium.wire.ProtoWriter;

/// What one node tells another, as `bitswap.proto` has it.
///
/// @param full whether the sender wants nothing but these
/// @param pendingBytes of blocks that wait to be sent to the receiver
public record Message(
        List<Want> wants, boolean full, List<Payload> blocks, List<Presence> presences, int pendingBytes) {
    /// The longest.
    public static final int MAX = 4 << 20;

    /// Larger blocks are written as they are, and not copied beside what surrounds them.
    private static final int COPIED = 16 << 10;

    private static final int KEY_BYTES = 2;

    public static Message wants(List<Want> wants) {
        return new Message(wants, false, List.of(), List.of(), 0);
    }

    /// The bytes behind the length.
    public byte[] toBytes() {
        return joined(parts());
    }

    /// The message after its length, in pieces to be written one after the other.
    public List<byte[]> frame() {
        List<byte[]> parts = parts();
        parts.addFirst(Varint.of(parts.stream().mapToLong(part -> part.length).sum()));
        List<byte[]> pieces = new ArrayList<>();
        List<byte[]> small = new ArrayList<>();
        for (byte[] part : parts) {
            if (part.length > COPIED) {
                pieces.add(joined(small));
                pieces.add(part);
                small.clear();
            } else {
                small.add(part);
            }
        }
        if (!small.isEmpty()) {
            pieces.add(joined(small));
        }
        return pieces;
    }

    private static byte[] joined(List<byte[]> parts) {
        var out = new ByteArrayOutputStream(
                parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(out::writeBytes);
        return out.toByteArray();
    }

    private List<byte[]> parts() {
        List<byte[]> parts = new ArrayList<>();
        var rest = new ProtoWriter();
        if (!wants.isEmpty() || full) {
            var list = new ProtoWriter();
            wants.forEach(want -> list.message(1, entry(want)));
            if (full) {
                list.varint(2, 1);
            }
            rest.message(1, list);
        }
        for (Presence presence : presences) {
            var one = new ProtoWriter().bytes(1, presence.cid().bytes());
            if (!presence.here()) {
                one.varint(2, 1);
            }
            rest.message(4, one);
        }
        if (pendingBytes != 0) {
            rest.varint(5, pendingBytes);
        }
        parts.add(rest.toBytes());
        for (Payload block : blocks) {
            parts.add(header(block));
            parts.add(block.data());
        }
        return parts;
    }

    private static ProtoWriter entry(Want want) {
        var entry = new ProtoWriter().bytes(1, want.cid().bytes());
        if (want.priority() != 0) {
            entry.varint(2, want.priority());
        }
        if (want.cancel()) {
            entry.varint(3, 1);
        }
        if (want.type() == Want.Type.HAVE) {
            entry.varint(4, 1);
        }
        if (want.sendDontHave()) {
            entry.varint(5, 1);
        }
        return entry;
    }

    /// All of a block's field but its data, which stand last in it.
    private static byte[] header(Payload block) {
        var out = new ByteArrayOutputStream(24);
        byte[] dataLength = Varint.of(block.data().length);
        if (block.prefix().length == 0) {
            out.write(2 << 3 | 2);
        } else {
            out.write(3 << 3 | 2);
            byte[] prefixLength = Varint.of(block.prefix().length);
            out.writeBytes(Varint.of((long) KEY_BYTES
                    + prefixLength.length
                    + block.prefix().length
                    + dataLength.length
                    + block.data().length));
            out.write(1 << 3 | 2);
            out.writeBytes(prefixLength);
            out.writeBytes(block.prefix());
            out.write(2 << 3 | 2);
        }
        out.writeBytes(dataLength);
        return out.toByteArray();
    }
}
