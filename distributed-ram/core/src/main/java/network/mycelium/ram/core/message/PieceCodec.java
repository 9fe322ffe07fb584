package network.mycelium.ram.core.message;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.ram.core.epoch.Part;
import network.mycelium.ram.core.message.Content.Run;
import network.mycelium.ram.core.message.Content.Target;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The large messages as bytes, written into and read from a buffer that is used again, which generated
/// classes would copy. What is read throws [IllegalArgumentException] if it is none.
public final class PieceCodec {
    /// Bytes of a message with its length at most.
    public static final int MAX = 512 << 10;

    private PieceCodec() {}

    /// Writes a part after its length.
    ///
    /// @param frame has room for [#MAX] bytes; emptied first, and ready to be read then
    public static void write(Part part, ByteBuffer frame) {
        ByteBuffer content = part.payload().bytes().duplicate();
        byte[] head = new ProtoWriter()
                .varint(1, part.epoch())
                .varint(2, part.number())
                .varint(3, part.sum() & 0xffffffffL)
                .toBytes();
        int inner = head.length + 1 + varint(content.remaining()) + content.remaining();
        frame.clear();
        put(frame, 1 + varint(inner) + inner);
        key(frame, 1);
        put(frame, inner);
        frame.put(head);
        key(frame, 4);
        put(frame, content.remaining());
        frame.put(content).flip();
    }

    private static void key(ByteBuffer out, int field) {
        out.put((byte) (field << 3 | 2));
    }

    private static int varint(int value) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    private static void put(ByteBuffer out, int value) {
        int rest = value;
        while (rest > 0x7f) {
            out.put((byte) (rest & 0x7f | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest);
    }

    public static byte[] encode(network.mycelium.ram.core.epoch.End end) {
        return new ProtoWriter()
                .message(
                        2,
                        new ProtoWriter()
                                .varint(1, end.epoch())
                                .varint(2, end.parts())
                                .bytes(3, end.digest()))
                .toBytes();
    }

    public static byte[] encode(Piece.Check check) {
        return new ProtoWriter().varint(3, check.number()).toBytes();
    }

    /// @param message its first bytes are the message, without its length
    public static Piece piece(byte[] message, int length) {
        var in = new ProtoReader(message, 0, length);
        Piece piece = null;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> piece = part(in.message());
                case 2 -> piece = end(in.message());
                case 3 -> piece = new Piece.Check(in.varint());
                default -> {}
            }
        }
        if (piece == null) {
            throw Codec.unknownType();
        }
        return piece;
    }

    private static Piece part(ProtoReader in) {
        long epoch = 0;
        int number = 0;
        int sum = 0;
        ByteBuffer content = ByteBuffer.allocate(0);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> epoch = in.varint();
                case 2 -> number = (int) in.varint();
                case 3 -> sum = (int) in.varint();
                case 4 -> content = in.view();
                default -> {}
            }
        }
        return new Piece.Part(epoch, number, sum, content);
    }

    private static Piece end(ProtoReader in) {
        long epoch = 0;
        int parts = 0;
        byte[] digest = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> epoch = in.varint();
                case 2 -> parts = (int) in.varint();
                case 3 -> digest = in.bytes();
                default -> {}
            }
        }
        return new Piece.End(new network.mycelium.ram.core.epoch.End(epoch, parts, digest));
    }

    /// Writes changes.
    ///
    /// @param out has room for the packed data and 24 bytes for each run; what is written goes behind what is there
    public static void write(Content content, ByteBuffer out) {
        var head = new ProtoWriter().varint(1, content.target().ordinal());
        for (Run run : content.runs()) {
            head.message(2, new ProtoWriter().varint(1, run.offset()).varint(2, run.length()));
        }
        out.put(head.varint(3, content.size()).toBytes());
        key(out, 4);
        put(out, content.packed().remaining());
        out.put(content.packed().duplicate());
    }

    /// @param message its first bytes are the message
    public static Content content(byte[] message, int length) {
        var in = new ProtoReader(message, 0, length);
        Target target = Target.MEMORY;
        List<Run> runs = new ArrayList<>();
        int size = 0;
        ByteBuffer packed = ByteBuffer.allocate(0);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> target = Target.values()[(int) bounded("target", in.varint(), Target.values().length - 1L)];
                case 2 -> runs.add(run(in.message()));
                case 3 -> size = (int) in.varint();
                case 4 -> packed = in.view();
                default -> {}
            }
        }
        return new Content(target, List.copyOf(runs), size, packed);
    }

    private static Run run(ProtoReader in) {
        long offset = 0;
        long length = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> offset = in.varint();
                case 2 -> length = in.varint();
                default -> {}
            }
        }
        return new Run(offset, length);
    }
}
