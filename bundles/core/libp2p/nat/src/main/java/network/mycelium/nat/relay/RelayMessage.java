package network.mycelium.nat.relay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A `HopMessage` or a `StopMessage`. They have the same content under different numbers. A relay's `Limit` is not
/// read, because the relay enforces it.
sealed interface RelayMessage {
    int MAX_SIZE = 4096;

    /// The protocol of a message.
    enum Leg {
        HOP(1, 5),
        STOP(0, 4);

        /// The type CONNECT. STATUS is the next one.
        private final int connect;

        private final int statusField;

        Leg(int connect, int statusField) {
            this.connect = connect;
            this.statusField = statusField;
        }
    }

    record Reserve() implements RelayMessage {}

    /// @param peer on the hop protocol the target, on the stop protocol the source
    record Connect(PeerId peer) implements RelayMessage {}

    record Status(RelayStatus status) implements RelayMessage {}

    /// The status OK with a reservation.
    ///
    /// @param expires seconds since 1970
    /// @param addresses of the relay
    record Reserved(long expires, List<Multiaddr> addresses, byte[] voucher) implements RelayMessage {}

    default byte[] toBytes(Leg leg) {
        var out = new ProtoWriter();
        switch (this) {
            case Reserve _ -> out.varint(1, 0);
            case Connect(PeerId peer) ->
                out.varint(1, leg.connect).message(2, new ProtoWriter().bytes(1, peer.bytes()));
            case Status(RelayStatus status) -> out.varint(1, leg.connect + 1).varint(leg.statusField, status.code());
            case Reserved(long expires, var addresses, byte[] voucher) -> {
                var reservation = new ProtoWriter().varint(1, expires);
                addresses.forEach(address -> reservation.bytes(2, address.bytes()));
                out.varint(1, leg.connect + 1)
                        .message(3, reservation.bytes(3, voucher))
                        .varint(leg.statusField, RelayStatus.OK.code());
            }
        }
        return out.toBytes();
    }

    default void write(Stream stream, Leg leg) throws IOException {
        Delimited.write(stream, toBytes(leg));
    }

    /// Sends this request, and reads the response.
    ///
    /// @throws IOException unless the status is OK
    default RelayMessage call(Stream stream, Leg leg) throws IOException {
        write(stream, leg);
        RelayMessage response;
        try {
            response = read(stream, leg);
        } catch (IllegalArgumentException e) {
            throw new Libp2pException(Kind.UNREACHABLE, "the relay's response is invalid: " + e.getMessage(), e);
        }
        RelayStatus status = switch (response) {
            case Reserved _ -> RelayStatus.OK;
            case Status(RelayStatus sent) -> sent;
            case Reserve _, Connect _ -> RelayStatus.UNKNOWN;
        };
        if (status != RelayStatus.OK) {
            throw new Libp2pException(Kind.UNREACHABLE, "the relay refused: " + status.reason());
        }
        return response;
    }

    /// @throws IllegalArgumentException if the message is malformed
    static RelayMessage read(Stream stream, Leg leg) throws IOException {
        return parse(Delimited.read(stream.input(), MAX_SIZE), leg);
    }

    /// @throws IllegalArgumentException if the message is malformed
    static RelayMessage parse(byte[] bytes, Leg leg) {
        var in = new ProtoReader(bytes);
        long type = 0;
        PeerId peer = null;
        Reserved reserved = null;
        RelayStatus status = RelayStatus.UNKNOWN;
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                type = in.varint();
            } else if (field == 2) {
                peer = peer(in.message());
            } else if (field == 3 && leg == Leg.HOP) {
                reserved = reservation(in.message());
            } else if (field == leg.statusField) {
                status = RelayStatus.of(in.varint());
            }
        }
        if (type == leg.connect && peer != null) {
            return new Connect(peer);
        }
        if (type == leg.connect + 1) {
            return status == RelayStatus.OK && reserved != null ? reserved : new Status(status);
        }
        if (type == 0 && leg == Leg.HOP) {
            return new Reserve();
        }
        throw new IllegalArgumentException("it has an unknown type, or names no peer");
    }

    private static PeerId peer(ProtoReader in) {
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                return PeerId.parse(in.bytes());
            }
        }
        throw new IllegalArgumentException("its peer has no id");
    }

    private static Reserved reservation(ProtoReader in) {
        long expires = 0;
        List<Multiaddr> addresses = new ArrayList<>();
        byte[] voucher = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> expires = in.varint();
                case 2 -> Addresses.parse(in.bytes()).ifPresent(addresses::add);
                case 3 -> voucher = in.bytes();
                default -> {}
            }
        }
        return new Reserved(expires, addresses, voucher);
    }
}
