package network.mycelium.containers.network.wire;

import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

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

    public byte[] toBytes() {
        return new ProtoWriter().varint(1, status.ordinal()).text(2, reason).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    public static Opened parse(byte[] message) {
        int status = 0;
        String reason = "";
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> status = (int) in.varint();
                case 2 -> reason = in.utf8();
                default -> {}
            }
        }
        if (status < 0 || status >= Status.values().length) {
            throw new IllegalArgumentException("Unknown status " + status);
        }
        return new Opened(Status.values()[status], reason);
    }
}
