package network.mycelium.identity.provider.membership;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Lets somebody in, or not: `JoinAnswer` of `join.proto`.
///
/// @param refused why not; empty if there is the rest
/// @param items all that the issuer keeps, in the order in which they can be judged
record JoinAnswer(String refused, byte[] genesis, List<byte[]> items) {
    static JoinAnswer refusal(String why) {
        return new JoinAnswer(why, new byte[0], List.of());
    }

    byte[] toBytes() {
        if (!refused.isEmpty()) {
            return new ProtoWriter().text(1, refused).toBytes();
        }
        var out = new ProtoWriter().bytes(2, genesis);
        items.forEach(item -> out.bytes(3, item));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static JoinAnswer parse(byte[] message) {
        var in = new ProtoReader(message);
        String refused = "";
        byte[] genesis = {};
        List<byte[]> items = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> refused = in.utf8();
                case 2 -> genesis = in.bytes();
                case 3 -> items.add(in.bytes());
                default -> {}
            }
        }
        if (!refused.isEmpty() && (genesis.length > 0 || !items.isEmpty())) {
            throw new IllegalArgumentException("The response both admits and refuses the node: " + refused);
        }
        return new JoinAnswer(refused, genesis, items);
    }
}
