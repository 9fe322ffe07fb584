package network.mycelium.identity.provider.exchange;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What one side of a comparison tells the other: `Comparison` of `statements.proto`.
///
/// @param items that the other lacks
/// @param hashes of what there is, or of what is wanted
record Comparison(List<byte[]> items, List<Hash> hashes) {
    /// Items and hashes together.
    static final int MAX = 100_000;

    byte[] toBytes() {
        var out = new ProtoWriter();
        items.forEach(item -> out.bytes(1, item));
        hashes.forEach(hash -> out.bytes(2, hash.bytes()));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static Comparison parse(byte[] message) {
        var in = new ProtoReader(message);
        List<byte[]> items = new ArrayList<>();
        List<Hash> hashes = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> items.add(in.bytes());
                case 2 -> hashes.add(Hash.of(in.bytes()));
                default -> {}
            }
            if (items.size() + hashes.size() > MAX) {
                throw new IllegalArgumentException("More than %d documents".formatted(MAX));
            }
        }
        return new Comparison(items, hashes);
    }
}
