package network.mycelium.federation.provider.bridge;

import java.util.List;
import network.mycelium.federation.core.ServiceListing;

/// This network's services, as a bridge lists them.
public interface ServiceSource {
    /// Those whose `access` admits a network, by name.
    ///
    /// @param network the name of an agreement; empty for a network without one
    List<ServiceListing> services(String network);

    /// Changes whenever [#services] may have changed.
    long version();
}
