package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;

/// One of this node's links, and its measurements. Times are milliseconds.
final class LinkState {
    /// The share of past traffic and past failures that is forgotten each second.
    private static final double DECAY = 0.01;
    /// The weight of one message in the delivery.
    private static final double MESSAGE = 0.1;
    /// The round trip is the least of this many samples, because a busy host only ever adds to it.
    private static final int SAMPLES = 4;

    /// Why the link exists. The end that opened a link sends its heartbeats.
    enum Origin {
        CHOSEN,
        REQUESTED,
        ACCEPTED
    }

    final PeerId peer;
    final Origin origin;
    /// When this end checks the link next.
    long due;

    private final Deque<Duration> roundTrips = new ArrayDeque<>();
    private MeshNetwork.Traffic counted;
    private long countedAt;
    private double rateIn;
    private double rateOut;
    private double delivery = 1;
    private ConnectionStrength strength = ConnectionStrength.DORMANT;

    LinkState(PeerId peer, Origin origin, MeshNetwork.Traffic traffic, long now) {
        this.peer = peer;
        this.origin = origin;
        this.counted = traffic;
        this.countedAt = now;
    }

    void roundTrip(Duration sample) {
        roundTrips.addLast(Collections.min(List.of(sample, Link.MAX_ROUND_TRIP)));
        if (roundTrips.size() > SAMPLES) {
            roundTrips.removeFirst();
        }
    }

    Duration lastRoundTrip() {
        return roundTrips.getLast();
    }

    void sent(boolean delivered) {
        delivery += MESSAGE * ((delivered ? 1 : 0) - delivery);
    }

    /// Takes the byte counters. A rate follows a rise at once, and otherwise decays.
    void measure(MeshNetwork.Traffic traffic, long bandwidth, long now) {
        double seconds = (now - countedAt) / 1000.0;
        if (seconds < 1) {
            return;
        }
        double kept = StrictMath.pow(1 - DECAY, seconds);
        rateIn = Math.min((double) bandwidth, Math.max(rateIn * kept, added(counted.in(), traffic.in()) / seconds));
        rateOut = Math.min((double) bandwidth, Math.max(rateOut * kept, added(counted.out(), traffic.out()) / seconds));
        delivery = 1 - (1 - delivery) * kept;
        counted = traffic;
        countedAt = now;
        double benefit = rateIn + rateOut == 0 ? 0 : 2 * Math.min(rateIn, rateOut) / (rateIn + rateOut);
        strength = strength.adapt(utilization(bandwidth), benefit);
    }

    /// A new connection counts from zero again.
    private static long added(long before, long now) {
        return now >= before ? now - before : now;
    }

    double utilization(long bandwidth) {
        return Math.min(1, Math.max(rateIn, rateOut) / bandwidth);
    }

    /// The weight of the connection when the host trims connections: below that of the membership ring.
    int tag() {
        return 10 + 20 * strength.ordinal();
    }

    Link link(long bandwidth) {
        return new Link(peer, Collections.min(roundTrips), bandwidth, utilization(bandwidth), delivery, strength);
    }
}
