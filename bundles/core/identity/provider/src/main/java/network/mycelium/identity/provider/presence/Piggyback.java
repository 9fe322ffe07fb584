package network.mycelium.identity.provider.presence;

import java.io.ByteArrayOutputStream;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Data that is sent to neighbours with a heartbeat, in fields of the message that the core ignores.
///
/// @param clock what the sender takes for the time, in milliseconds; 0 if it does not say
/// @param head the signed head of its audit log, if that is another one than it told last; else empty
record Piggyback(long clock, byte[] head) {
    static final int MAX_HEAD = 512;
    private static final int CLOCK = 14;
    private static final int HEAD = 15;

    byte[] after(byte[] message) {
        var fields = new ProtoWriter().varint(CLOCK, clock);
        if (head.length > 0) {
            fields.bytes(HEAD, head);
        }
        var all = new ByteArrayOutputStream();
        all.writeBytes(message);
        all.writeBytes(fields.toBytes());
        return all.toByteArray();
    }

    /// @throws IllegalArgumentException if the bytes are no message
    static Piggyback parse(byte[] message) {
        var in = new ProtoReader(message);
        long clock = 0;
        byte[] head = {};
        for (int field; (field = in.next()) != 0; ) {
            if (field == CLOCK) {
                clock = in.varint();
            } else if (field == HEAD && in.length() <= MAX_HEAD) {
                head = in.bytes();
            }
        }
        return new Piggyback(clock, head);
    }
}
