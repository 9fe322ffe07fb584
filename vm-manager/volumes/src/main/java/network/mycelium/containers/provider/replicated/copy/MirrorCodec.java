package network.mycelium.containers.provider.replicated.copy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.mirror.Copy;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.ExtentChecksum;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.core.mirror.FlushHistory.Position;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.libp2p.multiformats.Varint;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The messages of `/mycelium/volume/1`, as volumes.proto describes them. Each write passes through here, so it uses
/// no generated classes.
public final class MirrorCodec {
    public static final String PROTOCOL = "/mycelium/volume/1";
    public static final int MAX_REQUEST = CopyFile.EXTENT + 1024;
    public static final int MAX_REPLY = Copy.MAX_STAMPS * Long.BYTES + 1024;
    /// Of the reply to a query.
    public static final int MAX_ANSWER = MAX_REQUEST;
    /// What an earlier release replies to a query.
    public static final String UNKNOWN_KIND = "invalid request: unknown kind";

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
    private static final int HISTORY = 10;
    private static final int IDLE = 11;

    private static final int STAMPS = 2;
    private static final int REASON = 3;
    private static final int WRITTEN = 4;
    private static final int SIZE = 7;
    private static final int INFLATES = 11;
    private static final int DEFLATED = 1;

    private static final int POSITION = 3;
    private static final int COMPLETE = 1;

    private MirrorCodec() {}

    private static ProtoWriter kind(int kind) {
        return new ProtoWriter().varint(KIND, kind);
    }

    public static byte[] encode(Request request) {
        ProtoWriter out = switch (request) {
            case Request.Open open -> open(open);
            case Request.Write(long offset, byte[] data, long nonce) ->
                writeHead(offset, nonce).bytes(DATA, data);
            case Request.Zero(long offset, long length, long nonce) ->
                kind(3).varint(OFFSET, offset).varint(LENGTH, length).varint(STAMP, nonce);
            case Request.Flush(boolean durable, Position position, Position acknowledged) ->
                kind(4).varint(MODE, durable ? 1 : 0).bytes(DATA, bytes(longs(List.of(position, acknowledged))));
            case Request.ListStamps(int first, int count) ->
                kind(5).varint(OFFSET, first).varint(LENGTH, count);
            case Request.Check(int extent, long stamp, byte[] hash) ->
                kind(6).varint(OFFSET, extent).varint(STAMP, stamp).bytes(DATA, hash);
            case Request.Extent(int extent, long stamp, byte[] data) ->
                kind(7).varint(OFFSET, extent).varint(STAMP, stamp).bytes(DATA, data);
            case Request.Describe(String volume) -> kind(8).text(VOLUME, volume);
            case Request.ListChecksums(String volume, int first, int count) ->
                kind(9).varint(OFFSET, first).varint(LENGTH, count).text(VOLUME, volume);
            case Request.Fetch(String volume, int extent, int checksum) ->
                kind(10).varint(OFFSET, extent)
                        .varint(STAMP, Integer.toUnsignedLong(checksum))
                        .text(VOLUME, volume);
        };
        return out.toBytes();
    }

    private static ProtoWriter open(Request.Open open) {
        ProtoWriter out = kind(1).varint(LENGTH, open.bytes())
                .varint(MODE, open.completeness().ordinal())
                .text(VOLUME, open.volume())
                .varint(VERSION, open.version())
                .varint(SERIAL, open.serial());
        open.history().ifPresent(history -> out.bytes(HISTORY, bytes(history)).varint(IDLE, open.isIdle() ? 1 : 0));
        return out;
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

    /// As [#write], for a copy that [#inflates].
    static void writeCompressed(Request.Extent extent, OutputStream out) throws IOException {
        Optional<byte[]> data = ExtentCompression.deflate(extent.data());
        if (data.isEmpty()) {
            write(extent, out);
            return;
        }
        ProtoWriter head = kind(7).varint(OFFSET, extent.extent()).varint(STAMP, extent.stamp());
        out.write(Delimited.frame(
                head.bytes(DATA, data.get()).varint(MODE, DEFLATED).toBytes()));
    }

    /// A reply that also says that this copy takes compressed extents. Stamps precede every extent.
    public static byte[] encodeInflating(Reply.Stamps reply) {
        return kind(2).bytes(STAMPS, bytes(reply.values())).varint(INFLATES, 1).toBytes();
    }

    /// @param message a valid reply
    static boolean inflates(byte[] message) {
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            if (field == INFLATES) {
                return true;
            }
        }
        return false;
    }

    private static ProtoWriter writeHead(long offset, long nonce) {
        return kind(2).varint(OFFSET, offset).varint(STAMP, nonce);
    }

    /// @param writer the authenticated peer
    public static Request request(byte[] message, String writer) throws IOException {
        long[] numbers = new long[IDLE + 1];
        byte[] data = {};
        Optional<FlushHistory> history = Optional.empty();
        String volume = "";
        try {
            var in = new ProtoReader(message);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case KIND, OFFSET, LENGTH, STAMP, MODE, VERSION, SERIAL, IDLE -> numbers[field] = in.varint();
                    case DATA -> data = in.bytes();
                    case HISTORY -> history = Optional.of(history(in.bytes()));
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
                            Request.Completeness.values()[mode],
                            history,
                            numbers[IDLE] != 0);
                case 2 -> new Request.Write(offset, data, stamp);
                case 3 -> new Request.Zero(offset, numbers[LENGTH], stamp);
                case 4 ->
                    data.length == 0
                            ? new Request.Flush(mode != 0)
                            : new Request.Flush(mode != 0, position(longs(data), 0), position(longs(data), POSITION));
                case 5 -> new Request.ListStamps(Math.toIntExact(offset), Math.toIntExact(numbers[LENGTH]));
                case 6 -> new Request.Check(Math.toIntExact(offset), stamp, data);
                case 7 ->
                    new Request.Extent(
                            Math.toIntExact(offset), stamp, mode == DEFLATED ? ExtentCompression.inflate(data) : data);
                case 8 -> new Request.Describe(volume);
                case 9 -> new Request.ListChecksums(volume, Math.toIntExact(offset), Math.toIntExact(numbers[LENGTH]));
                case 10 -> new Request.Fetch(volume, Math.toIntExact(offset), (int) stamp);
                default -> throw new IllegalArgumentException("unknown kind " + numbers[KIND]);
            };
        } catch (IllegalArgumentException | ArithmeticException | IndexOutOfBoundsException e) {
            throw new IOException("invalid request: " + e.getMessage(), e);
        }
    }

    public static byte[] encode(Reply reply) {
        ProtoWriter out = switch (reply) {
            case Reply.Done _ -> kind(1);
            case Reply.Stamps(long[] values) -> kind(2).bytes(STAMPS, bytes(values));
            case Reply.Differs _ -> kind(3);
            case Reply.Busy _ -> kind(4);
            case Reply.Rejected _ -> kind(5);
            case Reply.Failed(String reason) -> kind(6).text(REASON, shown(reason));
            case Reply.Newer _ -> kind(7);
            case Reply.Report(CopyState state, FlushHistory history, long bytes, boolean isWritten) ->
                kind(8).varint(WRITTEN, isWritten ? 1 : 0)
                        .varint(MODE, state.complete() ? COMPLETE : 0)
                        .varint(SIZE, bytes)
                        .varint(VERSION, state.version())
                        .bytes(HISTORY, bytes(history));
            case Reply.Checksums(List<ExtentChecksum> values) ->
                kind(9).bytes(
                                STAMPS,
                                bytes(values.stream()
                                        .flatMapToLong(
                                                one -> LongStream.of(one.stamp(), Integer.toUnsignedLong(one.value())))
                                        .toArray()));
            case Reply.Content(byte[] data) -> kind(10).bytes(DATA, data);
        };
        return out.toBytes();
    }

    public static Reply reply(byte[] message) throws IOException {
        long[] numbers = new long[VERSION + 1];
        long[] stamps = {};
        byte[] data = {};
        String reason = "";
        try {
            var in = new ProtoReader(message);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case KIND, WRITTEN, MODE, SIZE, VERSION -> numbers[field] = in.varint();
                    case STAMPS -> stamps = longs(in.bytes());
                    case REASON -> reason = in.utf8();
                    case DATA, HISTORY -> data = in.bytes();
                    default -> {}
                }
            }
            long kind = numbers[KIND];
            return switch (Math.toIntExact(kind)) {
                case 1 -> new Reply.Done();
                case 2 -> new Reply.Stamps(stamps);
                case 3 -> new Reply.Differs();
                case 4 -> new Reply.Busy();
                case 5 -> new Reply.Rejected();
                case 6 -> new Reply.Failed(shown(reason));
                case 7 -> new Reply.Newer();
                case 8 ->
                    new Reply.Report(
                            new CopyState(
                                    Objects.checkIndex(numbers[VERSION], 1L << 53), "", 0, numbers[MODE] == COMPLETE),
                            history(data),
                            Objects.checkIndex(numbers[SIZE], ((long) Mirroring.MAX_GIB << 30) + 1),
                            numbers[WRITTEN] != 0);
                case 9 -> new Reply.Checksums(checksums(stamps));
                case 10 -> new Reply.Content(data);
                default -> throw new IllegalArgumentException("unknown kind " + kind);
            };
        } catch (IllegalArgumentException | ArithmeticException | IndexOutOfBoundsException e) {
            throw new IOException("invalid reply: " + e.getMessage(), e);
        }
    }

    /// Another node's text ends up in logs and terminals.
    private static String shown(String reason) {
        return reason.substring(0, Math.min(reason.length(), MAX_REASON)).replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    }

    private static List<ExtentChecksum> checksums(long[] pairs) {
        return IntStream.range(0, pairs.length / 2)
                .mapToObj(i -> new ExtentChecksum(pairs[2 * i], (int) pairs[2 * i + 1]))
                .toList();
    }

    private static long[] longs(List<Position> positions) {
        return positions.stream()
                .flatMapToLong(one -> LongStream.of(one.version(), one.nonce(), one.flush()))
                .toArray();
    }

    private static Position position(long[] values, int at) {
        return new Position(values[at], values[at + 1], values[at + 2]);
    }

    static byte[] bytes(FlushHistory history) {
        return bytes(Stream.of(
                        new long[] {history.since()}, longs(List.of(history.acknowledged())), longs(history.writers()))
                .flatMapToLong(LongStream::of)
                .toArray());
    }

    /// @throws IndexOutOfBoundsException if it is truncated or too long
    static FlushHistory history(byte[] bytes) {
        long[] values = longs(bytes);
        int writers = Objects.checkIndex((values.length - 1) / POSITION - 1, FlushHistory.MAX_WRITERS + 1);
        return new FlushHistory(
                values[0],
                IntStream.rangeClosed(1, writers)
                        .mapToObj(i -> position(values, 1 + i * POSITION))
                        .toList(),
                position(values, 1));
    }

    public static byte[] bytes(long[] values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES);
        bytes.asLongBuffer().put(values);
        return bytes.array();
    }

    public static long[] longs(byte[] bytes) {
        long[] values = new long[bytes.length / Long.BYTES];
        ByteBuffer.wrap(bytes).asLongBuffer().get(values);
        return values;
    }
}
