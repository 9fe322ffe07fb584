package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.support.deadline.DelayTracker;

/// Tells a slow broker from one that drops requests. A broker that responds after its requester has moved on is not
/// reported, and gets longer from then on.
final class BrokerDelays {
    private static final int MIN_SENDS = 3;
    private static final int MAX_SENDS = 20;

    /// @param report fires unless the broker responds
    private record Suspicion(long sentAt, Timers.Timer report) {}

    private final NodeContext node;
    private final DelayTracker delays = new DelayTracker(Duration.ofMinutes(5));
    private final Map<PeerId, Suspicion> suspects = new HashMap<>();

    BrokerDelays(NodeContext node) {
        this.node = node;
    }

    /// How often a request is sent to one broker.
    int maxSends() {
        return Math.clamp(2 * delays.bound(node.now()) / NodeContext.RETRY, MIN_SENDS, MAX_SENDS);
    }

    /// The requester moves on, because the broker has not responded to [#maxSends].
    void ignoredBy(PeerId broker) {
        if (suspects.containsKey(broker)) {
            return;
        }
        long sentAt = node.now() - maxSends() * NodeContext.RETRY;
        Timers.Timer report = node.timers.timer(() -> {
            suspects.remove(broker);
            if (!node.timers.suspendedSince(sentAt)) {
                node.report(broker, Misconduct.DROPPED_REQUESTS, "As the broker, it ignored a request for 20 s.");
            }
        });
        report.at(sentAt + MAX_SENDS * NodeContext.RETRY);
        suspects.put(broker, new Suspicion(sentAt, report));
    }

    void responded(PeerId broker) {
        Suspicion suspicion = suspects.remove(broker);
        if (suspicion != null) {
            suspicion.report().cancel();
            delays.record(node.now() - suspicion.sentAt(), node.now());
        } else {
            delays.record(0, node.now());
        }
    }
}
