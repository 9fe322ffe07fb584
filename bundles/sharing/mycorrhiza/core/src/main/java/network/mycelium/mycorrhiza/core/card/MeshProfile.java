package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import network.mycelium.mycorrhiza.mesh.NodeCard;

/// What the operator decides about a node.
///
/// @param card without links
/// @param links how many links the node opens itself
/// @param bandwidth the bytes per second that each link is rated for
/// @param cardInterval the least time between two cards
public record MeshProfile(NodeCard card, int links, long bandwidth, Duration cardInterval) {
    /// The presets of the card's type.
    public static MeshProfile of(NodeCard card) {
        return new MeshProfile(card, card.type().links(), card.type().bandwidth(), Duration.ofSeconds(30));
    }

    public MeshProfile withCard(NodeCard other) {
        return new MeshProfile(other, links, bandwidth, cardInterval);
    }
}
