package network.mycelium.mycorrhiza.core.card;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.NodeCard;

/// A card whose signature was checked.
///
/// @param card empty if the author withdrew its card
/// @param fingerprint a hash of the author and the version
public record SignedCard(PeerId author, long version, Optional<NodeCard> card, ByteString envelope, long fingerprint) {
    /// About the bytes that it takes in a message.
    public int size() {
        return envelope.size() + 64;
    }
}
