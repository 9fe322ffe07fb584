package network.mycelium.identity.provider;

import network.mycelium.identity.provider.compat.PendingUpgrade;

/// Publishes the services that exist only while the node is in a network. Each method returns the action that
/// unregisters them.
interface MemberRegistry {
    /// The returned action calls [Membership#farewell] after it has unregistered all services but the admission,
    /// because their users may need the connections to hand over their work.
    Runnable register(Membership member);

    /// Registers the services of a node whose network has format 1.
    Runnable register(PendingUpgrade upgrade);
}
