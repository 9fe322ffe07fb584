package network.mycelium.identity.provider.exchange;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A message that says the same field over and over: `CharterPath` and `CharterItems` of `membership.proto`.
final class ByteList {
    private ByteList() {}

    static byte[] toBytes(List<byte[]> all) {
        var out = new ProtoWriter();
        all.forEach(each -> out.bytes(1, each));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none, or names more than a chain of charters has
    static List<byte[]> parse(byte[] message) {
        var in = new ProtoReader(message);
        List<byte[]> all = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                all.add(in.bytes());
            }
            if (all.size() > Limits.CHARTERS) {
                throw new IllegalArgumentException("More than %d charters".formatted(Limits.CHARTERS));
            }
        }
        return all;
    }
}
