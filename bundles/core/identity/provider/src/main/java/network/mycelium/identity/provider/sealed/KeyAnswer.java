package network.mycelium.identity.provider.sealed;

import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The key to a content for who asked: `KeyAnswer` of `sealed.proto`.
///
/// @param sealed empty if there is no key for the requester
record KeyAnswer(byte[] sealed) {
    static final KeyAnswer NONE = new KeyAnswer(new byte[0]);

    byte[] toBytes() {
        return new ProtoWriter().bytes(1, sealed).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static KeyAnswer parse(byte[] message) {
        var in = new ProtoReader(message);
        byte[] sealed = {};
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                sealed = in.bytes();
            }
        }
        return new KeyAnswer(sealed);
    }
}
