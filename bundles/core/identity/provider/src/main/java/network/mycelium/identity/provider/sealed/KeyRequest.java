package network.mycelium.identity.provider.sealed;

import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Asks a reader for the key to a content: `KeyRequest` of `sealed.proto`.
///
/// @param body hash of the statement's body
record KeyRequest(String kind, String key, byte[] body) {
    byte[] toBytes() {
        return new ProtoWriter().text(1, kind).text(2, key).bytes(3, body).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static KeyRequest parse(byte[] message) {
        var in = new ProtoReader(message);
        String kind = "";
        String key = "";
        byte[] body = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> kind = in.utf8();
                case 2 -> key = in.utf8();
                case 3 -> body = in.bytes();
                default -> {}
            }
        }
        return new KeyRequest(kind, key, body);
    }
}
