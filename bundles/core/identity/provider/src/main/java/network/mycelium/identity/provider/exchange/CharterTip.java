package network.mycelium.identity.provider.exchange;

import java.util.Optional;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Which charter somebody follows: `CharterTip` of `membership.proto`.
///
/// @param news whether anything of the last round was new to who says it
/// @param held a hash over all documents that it holds, if it tells
record CharterTip(Hash charter, boolean news, Optional<Hash> held) {
    byte[] toBytes() {
        var out = new ProtoWriter().bytes(1, charter.bytes()).varint(2, news ? 1 : 0);
        held.ifPresent(hash -> out.bytes(3, hash.bytes()));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static CharterTip parse(byte[] message) {
        var in = new ProtoReader(message);
        byte[] charter = {};
        boolean news = false;
        Optional<Hash> held = Optional.empty();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> charter = in.bytes();
                case 2 -> news = in.varint() != 0;
                case 3 -> held = Optional.of(Hash.of(in.bytes()));
                default -> {}
            }
        }
        return new CharterTip(Hash.of(charter), news, held);
    }
}
