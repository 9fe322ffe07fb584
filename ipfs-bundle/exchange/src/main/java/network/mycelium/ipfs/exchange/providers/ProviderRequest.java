package network.mycelium.ipfs.exchange.providers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What a member tells of its own blocks, or asks; see `providers.proto`.
record ProviderRequest(List<Multihash> provided, Optional<Multihash> wanted) {
    static final int MAX_HASHES = 1_000;
    /// Bytes of a message.
    static final int MAX = 128 << 10;

    static ProviderRequest provide(List<Multihash> hashes) {
        return new ProviderRequest(hashes, Optional.empty());
    }

    static ProviderRequest find(Multihash hash) {
        return new ProviderRequest(List.of(), Optional.of(hash));
    }

    /// @throws IllegalArgumentException if this is no request, or one of too many blocks
    static ProviderRequest parse(byte[] message) {
        List<Multihash> provided = new ArrayList<>();
        Optional<Multihash> wanted = Optional.empty();
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> provided.add(Multihash.parse(in.bytes()));
                case 3 -> wanted = Optional.of(Multihash.parse(in.bytes()));
                default -> {}
            }
            if (provided.size() > MAX_HASHES) {
                throw new IllegalArgumentException("A request announces more than %d blocks".formatted(MAX_HASHES));
            }
        }
        return new ProviderRequest(provided, wanted);
    }

    byte[] toBytes() {
        var out = new ProtoWriter();
        provided.forEach(hash -> out.bytes(1, hash.bytes()));
        wanted.ifPresent(hash -> out.bytes(3, hash.bytes()));
        return out.toBytes();
    }
}
