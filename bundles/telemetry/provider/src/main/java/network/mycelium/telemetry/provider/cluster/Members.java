package network.mycelium.telemetry.provider.cluster;

import java.util.List;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.PeerId;

/// The members that run this component. A thread-safe service inside the bundle, with or without a network.
public interface Members {
    /// The protocol that a member offers while it runs this component.
    String PROTOCOL = "/mycelium/series/1";

    /// @param name the value of the label `node`
    /// @param alive whether the member is present, and runs this component now
    record Peer(PeerId id, String name, boolean alive) {}

    /// This node. Outside a network, its name is the host name.
    Peer self();

    /// This node and every member that runs the component, or ran it until it went down; ordered by ID.
    List<Peer> all();

    /// The living members in rendezvous order for a subject. The list always includes this node.
    default List<Peer> order(String subject) {
        List<Peer> living = all().stream().filter(Peer::alive).toList();
        return Rendezvous.order(subject, living, peer -> peer.id().toString());
    }

    /// Calls a listener when a member may have come or gone. It must not block.
    ///
    /// @return closing it removes the listener
    AutoCloseable listen(Runnable listener);
}
