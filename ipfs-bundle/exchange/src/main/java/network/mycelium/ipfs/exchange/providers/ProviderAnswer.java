package network.mycelium.ipfs.exchange.providers;

import com.google.protobuf.ByteString;
import java.util.List;
import network.mycelium.ipfs.exchange.proto.Wire;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.protobuf.StrictParser;

/// Who has a block; see `providers.proto`.
record ProviderAnswer(List<PeerId> providers) {
    static final int MAX_PROVIDERS = 16;
    /// Bytes of a message.
    static final int MAX = 4 << 10;

    private static final StrictParser<Wire.ProviderAnswer> PARSER = new StrictParser<>(
                    Wire.ProviderAnswer.getDescriptor(), Wire.ProviderAnswer.parser())
            .limit(Wire.ProviderAnswer.getDescriptor(), "providers", MAX_PROVIDERS);

    /// @throws IllegalArgumentException if this is no answer, or has too many
    static ProviderAnswer parse(byte[] message) {
        return new ProviderAnswer(PARSER.parse(message).getProvidersList().stream()
                .map(id -> PeerId.parse(id.toByteArray()))
                .toList());
    }

    byte[] toBytes() {
        var out = Wire.ProviderAnswer.newBuilder();
        providers.forEach(peer -> out.addProviders(ByteString.copyFrom(peer.bytes())));
        return out.build().toByteArray();
    }
}
