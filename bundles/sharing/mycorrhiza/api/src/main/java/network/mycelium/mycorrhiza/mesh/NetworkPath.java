package network.mycelium.mycorrhiza.mesh;

import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.PeerId;

/// A path over links of the map, without a loop. Each score is from 0 to 1, and higher is better.
///
/// @param nodes from the source to the target, both included
/// @param roundTrip the sum of the links' round trips
/// @param bandwidthScore the bandwidth of the narrowest link, as a share of 16 MiB/s
/// @param utilizationScore the unused share of the busiest link
/// @param compatibilityScore the mean compatibility of the two ends of each link
public record NetworkPath(
        List<PeerId> nodes,
        Duration roundTrip,
        double bandwidthScore,
        double utilizationScore,
        double compatibilityScore) {
    /// @throws IllegalArgumentException if there are fewer than two nodes
    public NetworkPath {
        nodes = List.copyOf(nodes);
        if (nodes.size() < 2) {
            throw new IllegalArgumentException("A path has at least two nodes");
        }
    }

    /// The number of links.
    public int hops() {
        return nodes.size() - 1;
    }

    /// 0.3 / hops + 0.25 × bandwidth + 0.25 × utilization + 0.2 × compatibility.
    public double score() {
        return 0.3 / hops() + 0.25 * bandwidthScore + 0.25 * utilizationScore + 0.2 * compatibilityScore;
    }
}
