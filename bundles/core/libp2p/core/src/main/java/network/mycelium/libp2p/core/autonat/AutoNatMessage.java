package network.mycelium.libp2p.core.autonat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A message on a dial-request stream.
public sealed interface AutoNatMessage {
    String DIAL_REQUEST = "/libp2p/autonat/2/dial-request";
    String DIAL_BACK = "/libp2p/autonat/2/dial-back";
    int MAX_SIZE = 8192;
    /// Further addresses of a request are ignored, as in go-libp2p.
    int MAX_ADDRESSES = 50;

    /// @param addresses binary multiaddrs. They stay unparsed, because the response refers to their positions
    record DialRequest(List<byte[]> addresses, long nonce) implements AutoNatMessage {}

    /// @param index of the address that the server dialled
    record DialResponse(long status, long index, long dialStatus) implements AutoNatMessage {
        /// Of both statuses.
        public static final int OK = 200;

        public static final int REQUEST_REJECTED = 100;
        public static final int DIAL_REFUSED = 101;
        public static final int DIAL_ERROR = 100;
        public static final int DIAL_BACK_ERROR = 101;
    }

    /// The price of a dial to another IP address than the client's own.
    record DialDataRequest(long index, long bytes) implements AutoNatMessage {}

    /// Only the length of the data matters.
    record DialData(int length) implements AutoNatMessage {}

    default byte[] toBytes() {
        var body = new ProtoWriter();
        int field = switch (this) {
            case DialRequest(var addresses, long nonce) -> {
                addresses.forEach(address -> body.bytes(1, address));
                body.fixed64(2, nonce);
                yield 1;
            }
            case DialResponse(long status, long index, long dialStatus) -> {
                body.varint(1, status).varint(2, index).varint(3, dialStatus);
                yield 2;
            }
            case DialDataRequest(long index, long bytes) -> {
                body.varint(1, index).varint(2, bytes);
                yield 3;
            }
            case DialData(int length) -> {
                body.bytes(1, new byte[length]);
                yield 4;
            }
        };
        return new ProtoWriter().message(field, body).toBytes();
    }

    default void write(Stream stream) throws IOException {
        Delimited.write(stream, toBytes());
    }

    /// @throws IOException also if the message is invalid
    static AutoNatMessage read(Stream stream) throws IOException {
        try {
            return parse(Delimited.read(stream.input(), MAX_SIZE));
        } catch (IllegalArgumentException e) {
            throw new IOException("Invalid AutoNAT message: " + e.getMessage(), e);
        }
    }

    /// @throws IllegalArgumentException if the bytes are not a message of a known kind
    static AutoNatMessage parse(byte[] bytes) {
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            if (field <= 4) {
                return parse(field, in.message());
            }
        }
        throw new IllegalArgumentException("it is of no known kind");
    }

    private static AutoNatMessage parse(int kind, ProtoReader in) {
        List<byte[]> addresses = new ArrayList<>();
        long[] numbers = new long[4];
        for (int field; (field = in.next()) != 0; ) {
            if (kind == 1 && field == 1 && addresses.size() < MAX_ADDRESSES) {
                addresses.add(in.bytes());
            } else if (kind == 1 && field == 2) {
                numbers[2] = in.fixed64();
            } else if (kind == 4 && field == 1) {
                numbers[1] = in.length();
            } else if (kind == 2 && field <= 3 || kind == 3 && field <= 2) {
                numbers[field] = in.varint();
            }
        }
        return switch (kind) {
            case 1 -> new DialRequest(addresses, numbers[2]);
            case 2 -> new DialResponse(numbers[1], numbers[2], numbers[3]);
            case 3 -> new DialDataRequest(numbers[1], numbers[2]);
            default -> new DialData((int) numbers[1]);
        };
    }
}
