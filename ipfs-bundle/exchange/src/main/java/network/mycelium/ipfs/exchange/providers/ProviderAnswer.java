package network.mycelium.ipfs.exchange.providers;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Who has a block; see `providers.proto`.
record ProviderAnswer(List<PeerId> providers) {
    static final int MAX_PROVIDERS = 16;
    /// Bytes of a message.
    static final int MAX = 4 << 10;

    /// @throws IllegalArgumentException if this is no answer, or has too many
    static ProviderAnswer parse(byte[] message) {
        List<PeerId> providers = new ArrayList<>();
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                providers.add(PeerId.parse(in.bytes()));
            }
            if (providers.size() > MAX_PROVIDERS) {
                throw new IllegalArgumentException("A response has more than %d providers".formatted(MAX_PROVIDERS));
            }
        }
        return new ProviderAnswer(providers);
    }

    byte[] toBytes() {
        var out = new ProtoWriter();
        providers.forEach(peer -> out.bytes(1, peer.bytes()));
        return out.toBytes();
    }
}
