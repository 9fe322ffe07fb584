package network.mycelium.nat.path;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The message `HolePunch` of DCUtR.
///
/// @param addresses where the sender's router exposes it
record PunchMessage(long type, List<Multiaddr> addresses) {
    static final int CONNECT = 100;
    static final int SYNC = 300;
    private static final int MAX_SIZE = 4096;

    void write(Stream stream) throws IOException {
        var out = new ProtoWriter().varint(1, type);
        addresses.forEach(address -> out.bytes(2, address.bytes()));
        Delimited.write(stream, out.toBytes());
    }

    /// @throws IOException also if the message is malformed or has another type
    static PunchMessage read(Stream stream, int expected) throws IOException {
        PunchMessage message;
        try {
            message = parse(Delimited.read(stream.input(), MAX_SIZE));
        } catch (IllegalArgumentException e) {
            throw new IOException("the peer sent an invalid message: " + e.getMessage(), e);
        }
        if (message.type != expected) {
            throw new IOException("the peer sent the message type %d; expected %d".formatted(message.type, expected));
        }
        return message;
    }

    /// Skips addresses that it does not understand.
    ///
    /// @throws IllegalArgumentException if the message is malformed
    static PunchMessage parse(byte[] bytes) {
        var in = new ProtoReader(bytes);
        long type = 0;
        List<Multiaddr> addresses = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                type = in.varint();
            } else if (field == 2) {
                Addresses.parse(in.bytes()).map(Multiaddr::withoutPeer).ifPresent(addresses::add);
            }
        }
        return new PunchMessage(type, addresses);
    }
}
