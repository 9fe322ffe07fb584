package network.mycelium.containers.network.wire;

import static network.mycelium.support.protobuf.ProtoValues.constant;

import network.mycelium.containers.network.proto.Wire;
import network.mycelium.support.protobuf.StrictParser;

/// Whether a replica took a connection.
///
/// @param reason in a few words, unless it is ready
public record Opened(Status status, String reason) {
    /// What became of it.
    public enum Status {
        READY,
        /// Another replica may do.
        UNREACHABLE,
        /// No other replica would be allowed either.
        REFUSED
    }

    public static final Opened READY = new Opened(Status.READY, "");

    private static final StrictParser<Wire.Opened> PARSER =
            new StrictParser<>(Wire.Opened.getDescriptor(), Wire.Opened.parser());

    public byte[] toBytes() {
        return Wire.Opened.newBuilder()
                .setStatusValue(status.ordinal())
                .setReason(reason)
                .build()
                .toByteArray();
    }

    /// @throws IllegalArgumentException if it is none
    public static Opened parse(byte[] message) {
        Wire.Opened in = PARSER.parse(message);
        return new Opened(constant("status", Status.values(), in.getStatusValue()), in.getReason());
    }
}
