package network.mycelium.mycorrhiza.mesh;

import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.PeerId;

/// The cards of the live members, and the links that both ends list.
///
/// @param nodes sorted by peer ID
/// @param links each once, sorted by its ends
/// @param unconfirmed the number of links between these nodes that only one end lists
public record NetworkMap(List<NodeCard> nodes, List<Edge> links, int unconfirmed) {
    public NetworkMap {
        nodes = List.copyOf(nodes);
        links = List.copyOf(links);
    }

    /// A link of the map. Each value is the worse of the two ends' reports, so one end cannot improve it. The fields
    /// are those of [NodeCard.Link].
    ///
    /// @param from the end with the lower peer ID
    public record Edge(
            PeerId from,
            PeerId to,
            Duration roundTrip,
            long bandwidth,
            double utilization,
            double delivery,
            ConnectionStrength strength) {}
}
