package network.mycelium.identity.provider.membership;

import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Asks to be let in: `JoinRequest` of `join.proto`.
///
/// @param ticket as people pass it on
/// @param name that the new member wants
record JoinRequest(String ticket, String name) {
    byte[] toBytes() {
        return new ProtoWriter().text(1, ticket).text(2, name).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static JoinRequest parse(byte[] message) {
        var in = new ProtoReader(message);
        String ticket = "";
        String name = "";
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> ticket = in.utf8();
                case 2 -> name = in.utf8();
                default -> {}
            }
        }
        return new JoinRequest(ticket, name);
    }
}
