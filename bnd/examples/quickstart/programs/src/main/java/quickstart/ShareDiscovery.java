package quickstart;

import java.util.Map;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.Propagation;

/// Sends a discovery to the members that follow `vision`, and waits for their acknowledgements.
final class ShareDiscovery {
    private ShareDiscovery() {}

    static String run(Propagation propagation) throws InterruptedException {
        var finding = Map.of("pattern_name", "edges", "confidence", 0.94);
        String id = propagation.send(Information.of(Information.KNOWLEDGE_DISCOVERY, finding)
                .to(new Destination.Interest("vision"))
                .withAcknowledged(true));
        DeliveryReport report = propagation.awaitDelivery(id);
        return "Delivered: %d. Not reached: %d."
                .formatted(report.delivered().size(), report.unreached().size());
    }
}
