package network.mycelium.mycorrhiza.provider.mesh.info;

import java.util.Optional;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.node.event.NodeEvent;
import network.mycelium.trust.Trust;

/// The services of other components that the built-in handlers use while they are loaded.
interface OptionalServices {
    Optional<Trust> trust();

    /// This node's offer, if the market is loaded and the offer takes requests now.
    Optional<OfferStatus> offer();

    Optional<ContentStore> contentStore();

    void raise(NodeEvent event);
}
