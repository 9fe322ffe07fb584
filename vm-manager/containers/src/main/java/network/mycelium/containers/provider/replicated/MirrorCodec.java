package network.mycelium.containers.provider.replicated;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import network.mycelium.containers.core.mirror.Copy;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.libp2p.core.wire.Delimited;
import network.mycelium.libp2p.core.wire.ProtoReader;
import network.mycelium.libp2p.core.wire.ProtoWriter;
import network.mycelium.libp2p.multiformats.Varint;

/// The messages of `/mycelium/volume/1`, as volumes.proto describes them. Each write passes through here, so it uses
/// no generated classes.
final class MirrorCodec {
    static final String PROTOCOL = "/mycelium/volume/1";
    static final int MAX_REQUEST = CopyFile.EXTENT + 1024;
    static final int MAX_REPLY = Copy.MAX_STAMPS * Long.BYTES + 1024;
    private static final int MAX_REASON = 200;

    private static final int LENGTH_DELIMITED = 2;

    private static final int KIND = 1;
    private static final int OFFSET = 2;
    private static final int LENGTH = 3;
    private static final int STAMP = 4;
    private static final int DATA = 5;
    private static final int MODE = 6;
    private static final int VOLUME = 7;
    private static final int VERSION = 8;
    private static final int SERIAL = 9;
    private static final int STAMPS = 2;
    private static final int REASON = 3;

    private MirrorCodec() {}

    private static ProtoWriter kind(int kind) {
        return new ProtoWriter().varint(KIND, kind);
    }

    static byte[] encode(Request request) {
        ProtoWriter out = switch (request) {
            case Request.Open open ->
                kind(1).varint(LENGTH, open.bytes())
                        .varint(MODE, open.completeness().ordinal())
                        .text(VOLUME, open.volume())
                        .varint(VERSION, open.version())
                        .varint(SERIAL, open.serial());
            case Request.Write(long offset, byte[] data, long nonce) ->
                writeHead(offset, nonce).bytes(DATA, data);
            case Request.Zero(long offset, long length, long nonce) ->
                kind(3).varint(OFFSET, offset).varint(LENGTH, length).varint(STAMP, nonce);
            case Request.Flush(boolean durable) -> kind(4).varint(MODE, durable ? 1 : 0);
            case Request.ListStamps(int first, int count) ->
                kind(5).varint(OFFSET, first).varint(LENGTH, count);
            case Request.Check(int extent, long stamp, byte[] hash) ->
                kind(6).varint(OFFSET, extent).varint(STAMP, stamp).bytes(DATA, hash);
            case Request.Extent(int extent, long stamp, byte[] data) ->
                kind(7).varint(OFFSET, extent).varint(STAMP, stamp).bytes(DATA, data);
        };
        return out.toBytes();
    }

    /// Writes a request after its length. The content of a write is not copied: a node's young generation is small,
    /// and collecting such copies would cost more than encrypting them.
    static void write(Request request, OutputStream out) throws IOException {
        if (!(request instanceof Request.Write(long offset, byte[] data, long nonce))) {
            out.write(Delimited.frame(encode(request)));
            return;
        }
        var head = new ByteArrayOutputStream();
        head.writeBytes(writeHead(offset, nonce).toBytes());
        Varint.write(DATA << 3 | LENGTH_DELIMITED, head);
        Varint.write(data.length, head);
        var size = new ByteArrayOutputStream();
        Varint.write(head.size() + data.length, size);
        size.writeTo(out);
        head.writeTo(out);
        out.write(data);
    }

    private static ProtoWriter writeHead(long offset, long nonce) {
        return kind(2).varint(OFFSET, offset).varint(STAMP, nonce);
    }

    /// @param writer the authenticated peer
    static Request request(byte[] message, String writer) throws IOException {
        long[] numbers = new long[SERIAL + 1];
        byte[] data = {};
        String volume = "";
        try {
            var in = new ProtoReader(message);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case KIND, OFFSET, LENGTH, STAMP, MODE, VERSION, SERIAL -> numbers[field] = in.varint();
                    case DATA -> data = in.bytes();
                    case VOLUME -> volume = in.utf8();
                    default -> {}
                }
            }
            long offset = numbers[OFFSET];
            long stamp = numbers[STAMP];
            int mode = Objects.checkIndex(Math.toIntExact(numbers[MODE]), Request.Completeness.values().length);
            return switch (Math.toIntExact(numbers[KIND])) {
                case 1 ->
                    new Request.Open(
                            volume,
                            numbers[VERSION],
                            writer,
                            numbers[SERIAL],
                            numbers[LENGTH],
                            Request.Completeness.values()[mode]);
                case 2 -> new Request.Write(offset, data, stamp);
                case 3 -> new Request.Zero(offset, numbers[LENGTH], stamp);
                case 4 -> new Request.Flush(mode != 0);
                case 5 -> new Request.ListStamps(Math.toIntExact(offset), Math.toIntExact(numbers[LENGTH]));
                case 6 -> new Request.Check(Math.toIntExact(offset), stamp, data);
                case 7 -> new Request.Extent(Math.toIntExact(offset), stamp, data);
                default -> throw new IllegalArgumentException("unknown kind " + numbers[KIND]);
            };
        } catch (IllegalArgumentException | ArithmeticException | IndexOutOfBoundsException e) {
            throw new IOException("invalid request: " + e.getMessage(), e);
        }
    }

    static byte[] encode(Reply reply) {
        ProtoWriter out = switch (reply) {
            case Reply.Done _ -> kind(1);
            case Reply.Stamps(long[] values) -> kind(2).bytes(STAMPS, bytes(values));
            case Reply.Differs _ -> kind(3);
            case Reply.Busy _ -> kind(4);
            case Reply.Rejected _ -> kind(5);
            case Reply.Failed(String reason) -> kind(6).text(REASON, shown(reason));
        };
        return out.toBytes();
    }

    static Reply reply(byte[] message) throws IOException {
        long kind = 0;
        byte[] stamps = {};
        String reason = "";
        try {
            var in = new ProtoReader(message);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case KIND -> kind = in.varint();
                    case STAMPS -> stamps = in.bytes();
                    case REASON -> reason = in.utf8();
                    default -> {}
                }
            }
            return switch (Math.toIntExact(kind)) {
                case 1 -> new Reply.Done();
                case 2 -> new Reply.Stamps(longs(stamps));
                case 3 -> new Reply.Differs();
                case 4 -> new Reply.Busy();
                case 5 -> new Reply.Rejected();
                case 6 -> new Reply.Failed(shown(reason));
                default -> throw new IllegalArgumentException("unknown kind " + kind);
            };
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IOException("invalid reply: " + e.getMessage(), e);
        }
    }

    /// Another node's text ends up in logs and terminals.
    private static String shown(String reason) {
        return reason.substring(0, Math.min(reason.length(), MAX_REASON)).replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    }

    static byte[] bytes(long[] values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES);
        bytes.asLongBuffer().put(values);
        return bytes.array();
    }

    static long[] longs(byte[] bytes) {
        long[] values = new long[bytes.length / Long.BYTES];
        ByteBuffer.wrap(bytes).asLongBuffer().get(values);
        return values;
    }
}
