package network.mycelium.identity.provider.membership;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The last message of each side: `Proof` of `membership.proto`.
///
/// @param envelope over a [Content]
/// @param items that make the sender a member, and what it knows of the other side
/// @param refused whether the sender refuses the other side; then there is no envelope, and the items show why
record Proof(byte[] envelope, List<byte[]> items, boolean refused) {
    /// What is signed, so that it is good for one connection alone. It is compared, and never read.
    record Content(byte[] signer, byte[] ownNonce, byte[] otherNonce, byte[] binding) {
        byte[] toBytes() {
            return new ProtoWriter()
                    .bytes(1, signer)
                    .bytes(2, ownNonce)
                    .bytes(3, otherNonce)
                    .bytes(4, binding)
                    .toBytes();
        }
    }

    byte[] toBytes() {
        var out = new ProtoWriter().bytes(1, envelope);
        items.forEach(item -> out.bytes(2, item));
        Fields.put(out, 3, refused);
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static Proof parse(byte[] message) {
        var in = new ProtoReader(message);
        byte[] envelope = {};
        boolean refused = false;
        List<byte[]> items = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> envelope = in.bytes();
                case 2 -> items.add(in.bytes());
                case 3 -> refused = in.varint() != 0;
                default -> {}
            }
        }
        return new Proof(envelope, items, refused);
    }
}
