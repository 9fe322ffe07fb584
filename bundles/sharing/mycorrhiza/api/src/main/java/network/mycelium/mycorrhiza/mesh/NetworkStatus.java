package network.mycelium.mycorrhiza.mesh;

import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.libp2p.PeerId;

/// This node's place in the mesh and the market.
///
/// @param networkSize the nodes on the map, including this one
/// @param activeConnections this node's links
/// @param connectionHealthAvg the mean health of these links, from 0 to 1; 0 without links
/// @param activeRequests this node's open requests; 0 without the market
/// @param activeOffers this node's offers; 0 without the market
public record NetworkStatus(
        PeerId localNodeId,
        int networkSize,
        int activeConnections,
        double connectionHealthAvg,
        int activeRequests,
        int activeOffers) {
    /// The fields under the keys that `topology status --json` prints.
    public Map<String, Object> toMap() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("local_node_id", localNodeId.toString());
        fields.put("network_size", networkSize);
        fields.put("active_connections", activeConnections);
        fields.put("connection_health_avg", connectionHealthAvg);
        fields.put("active_requests", activeRequests);
        fields.put("active_offers", activeOffers);
        return fields;
    }
}
