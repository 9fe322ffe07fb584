package network.mycelium.mycorrhiza.mesh;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/// Sends signed packets to other members. A thread-safe service of the component `mesh`, present while the node
/// belongs to a network. To receive packets, register an [InformationHandler].
///
/// ```java
/// String id = propagation.send(Information.of("knowledge_discovery", Map.of("pattern_name", "edges"))
///         .to(new Destination.Interest("vision"))
///         .withAcknowledged(true));
/// DeliveryReport report = propagation.awaitDelivery(id);
/// ```
@ProviderType
public interface Propagation {
    /// Signs and queues a packet, and returns without waiting for the network.
    ///
    /// @return the packet's ID
    /// @throws IllegalArgumentException if the payload is invalid for its type, or a receiver is not a member
    /// @throws IllegalStateException if this node lacks standard access, or sends more than 100 packets a second
    String send(Information information);

    /// The present state of one of the last 1,024 packets that this node sent since the component started.
    Optional<DeliveryReport> delivery(String id);

    /// Waits until all receivers have acknowledged a packet or the last retry has timed out, about 10 seconds at most.
    ///
    /// @throws IllegalArgumentException if [#delivery] does not know the packet
    DeliveryReport awaitDelivery(String id) throws InterruptedException;

    /// Adds an interest to this node's card. It survives a restart.
    ///
    /// @throws IllegalArgumentException if the name is invalid, or the card has too many interests
    void follow(String interest);

    /// Removes an interest that [#follow] added.
    ///
    /// @return whether there was one
    boolean unfollow(String interest);

    /// The stored packets that this node received or sent, the newest first.
    ///
    /// @param type empty for all types
    List<Packet> packets(String type, int limit);

    /// A stored packet.
    Optional<Packet> packet(String id);

    /// The stored knowledge records, the newest first.
    List<KnowledgeRecord> knowledge(int limit);

    /// A stored record followed by its stored ancestors, the nearest first; at most 256. Empty if the ID is unknown.
    List<KnowledgeRecord> lineage(String id);

    /// The newest value of a named document.
    Optional<KnowledgeRecord> document(String name);

    /// Downloads and pins the content of a record. Interrupt the thread to cancel.
    ///
    /// @throws IllegalArgumentException if the record is unknown or names no content
    /// @throws IOException if the component `ipfs` is not loaded, or no member has the content
    KnowledgeRecord fetch(String id) throws IOException;
}
