package network.mycelium.node.event;

import org.osgi.annotation.versioning.ConsumerType;

/// Is told what changes on this node. Register it as a service; bundles that have something to tell refer to all there
/// are, and call [NodeEvent#tell]. So nothing is worked out while nobody listens.
@ConsumerType
public interface NodeEventListener {
    /// Called from any thread, several at once. It must not block: who tells waits for it.
    void happened(NodeEvent event);
}
