package quickstart;

import java.util.Map;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.Propagation;
import network.mycelium.mycorrhiza.mesh.Topology;

/// Shares half a CPU, follows a subject, and links this node to three others.
final class SetUpNode {
    private SetUpNode() {}

    static Map<String, Object> run(Market market, Topology topology, Propagation propagation) throws MarketException {
        market.share(OfferTerms.of(Amounts.of(0.5, 128)));
        propagation.follow("vision");
        var self = topology.card().node();
        var peers = topology.map().nodes().stream().map(NodeCard::node).filter(node -> !node.equals(self));
        if (!topology.connect(peers.limit(3).toList())) {
            throw new IllegalStateException("A member did not accept a link. See `topology map`.");
        }
        return topology.status().toMap();
    }
}
