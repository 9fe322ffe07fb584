package network.mycelium.federation.core;

import network.mycelium.wire.ProtoWriter;

/// What an agreement may use of each of a network's bridges. Both limits apply to each direction.
///
/// @param streams open at once
/// @param bytesPerSecond 0 for no limit
public record Limits(int streams, long bytesPerSecond) {
    public static final int MAX_STREAMS = 4_096;
    public static final Limits DEFAULT = new Limits(1_024, 0);

    public Limits {
        if (streams < 1 || streams > MAX_STREAMS) {
            throw new IllegalArgumentException(
                    "Invalid stream limit %d: expected 1 to %d.".formatted(streams, MAX_STREAMS));
        }
    }

    byte[] toBytes() {
        return new ProtoWriter().varint(1, streams).varint(2, bytesPerSecond).toBytes();
    }

    static Limits parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        return new Limits(in.integer(1), in.number(2, Long.MAX_VALUE));
    }
}
