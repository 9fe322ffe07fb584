package network.mycelium.identity;

import java.util.List;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ConsumerType;

/// Reports the data that a member stores for the network. `network revoke` and `network leave` ask every service of
/// this type, and print the answers. Thread-safe.
@ConsumerType
public interface MemberHoldings {
    /// One line for each item, such as `the volume of containers/db`. Must not block.
    List<String> heldBy(PeerId member);
}
