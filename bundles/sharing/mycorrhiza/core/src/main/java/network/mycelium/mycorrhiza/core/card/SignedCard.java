package network.mycelium.mycorrhiza.core.card;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.support.records.SignedRecords;

/// A card whose signature was checked.
///
/// @param card empty if the author withdrew its card
/// @param fingerprint a hash of the author and the version
public record SignedCard(PeerId author, long version, Optional<NodeCard> card, ByteString envelope, long fingerprint)
        implements SignedRecords.Entry<PeerId, PeerId, SignedCard> {
    @Override
    public PeerId key() {
        return author;
    }

    @Override
    public boolean covers(SignedCard other) {
        return version >= other.version;
    }

    /// About the bytes that it takes in a message.
    @Override
    public long size() {
        return envelope.size() + 64L;
    }
}
