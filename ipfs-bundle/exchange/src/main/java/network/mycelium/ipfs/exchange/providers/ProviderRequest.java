package network.mycelium.ipfs.exchange.providers;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.exchange.proto.Wire;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.protobuf.StrictParser;

/// What a member tells of its own blocks, or asks; see `providers.proto`.
record ProviderRequest(List<Multihash> provided, Optional<Multihash> wanted) {
    static final int MAX_HASHES = 1_000;
    /// Bytes of a message.
    static final int MAX = 128 << 10;

    private static final StrictParser<Wire.ProviderRequest> PARSER = new StrictParser<>(
                    Wire.ProviderRequest.getDescriptor(), Wire.ProviderRequest.parser())
            .limit(Wire.ProviderRequest.getDescriptor(), "provided", MAX_HASHES);

    static ProviderRequest provide(List<Multihash> hashes) {
        return new ProviderRequest(hashes, Optional.empty());
    }

    static ProviderRequest find(Multihash hash) {
        return new ProviderRequest(List.of(), Optional.of(hash));
    }

    /// @throws IllegalArgumentException if this is no request, or one of too many blocks
    static ProviderRequest parse(byte[] message) {
        Wire.ProviderRequest in = PARSER.parse(message);
        return new ProviderRequest(
                in.getProvidedList().stream()
                        .map(hash -> Multihash.parse(hash.toByteArray()))
                        .toList(),
                in.hasWanted() ? Optional.of(Multihash.parse(in.getWanted().toByteArray())) : Optional.empty());
    }

    byte[] toBytes() {
        var out = Wire.ProviderRequest.newBuilder();
        provided.forEach(hash -> out.addProvided(ByteString.copyFrom(hash.bytes())));
        wanted.ifPresent(hash -> out.setWanted(ByteString.copyFrom(hash.bytes())));
        return out.build().toByteArray();
    }
}
