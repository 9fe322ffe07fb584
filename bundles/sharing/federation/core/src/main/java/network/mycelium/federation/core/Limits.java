package network.mycelium.federation.core;

import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import network.mycelium.federation.core.proto.Wire;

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

    Wire.Limits toWire() {
        return Wire.Limits.newBuilder()
                .setStreams(streams)
                .setBytesPerSecond(bytesPerSecond)
                .build();
    }

    static Limits from(Wire.Limits in) {
        return new Limits(in.getStreams(), nonNegative("bandwidth", in.getBytesPerSecond()));
    }
}
