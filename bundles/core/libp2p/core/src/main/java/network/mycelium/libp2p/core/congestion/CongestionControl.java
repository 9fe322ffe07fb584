package network.mycelium.libp2p.core.congestion;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.TrafficClass;

/// Decides how much of each traffic class one connection may send.
///
/// A probe is a ping that follows the data. Its response acknowledges all bytes before it, and measures every queue on
/// the way: the socket's, the router's and a relay's. The connections of a node see the queue of their common uplink
/// and aim at the same delay, so their delays do not add up. Control traffic is never limited. Default traffic accepts
/// a longer queue than bulk traffic, which therefore yields to it.
///
/// Times are nanoseconds of one monotonic clock. Not thread-safe.
public final class CongestionControl {
    /// A peer may drop the response to a probe. A blocked sender sends another after this time.
    public static final long PROBE_TIMEOUT = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_PROBES = 256;

    private record Probe(int id, long sentAt, DelayWindow.Mark normal, DelayWindow.Mark bulk) {}

    private final DelayWindow normal = new DelayWindow(TimeUnit.MILLISECONDS.toNanos(200), 48 << 10);
    private final DelayWindow bulk = new DelayWindow(TimeUnit.MILLISECONDS.toNanos(45), 16 << 10);
    private final BaseDelay base = new BaseDelay();
    private final Deque<Probe> probes = new ArrayDeque<>(1);

    /// @param connections those of this node that send bulk traffic now, this one included
    public void share(int connections) {
        bulk.share(connections);
    }

    /// The most bytes of the next frame; 0 until a probe is answered.
    public int allowance(TrafficClass traffic, long now) {
        return switch (traffic) {
            case CONTROL -> Integer.MAX_VALUE;
            case DEFAULT -> normal.allowance(now);
            case BULK -> bulk.allowance(now);
        };
    }

    /// @return whether a probe is due after these bytes
    public boolean sent(TrafficClass traffic, int bytes, long now) {
        if (traffic == TrafficClass.CONTROL) {
            return false;
        }
        DelayWindow window = traffic == TrafficClass.BULK ? bulk : normal;
        window.sent(bytes, now);
        return window.needsProbe();
    }

    /// Whether a sender without an allowance can expect none of the earlier probes to be answered.
    public boolean isStalled(long now) {
        return probes.isEmpty() || now - probes.getLast().sentAt() >= PROBE_TIMEOUT;
    }

    public void probed(int id, long now) {
        if (probes.size() == MAX_PROBES) {
            probes.removeFirst();
        }
        probes.addLast(new Probe(id, now, normal.mark(), bulk.mark()));
    }

    /// Takes the response to a probe, which also stands for all earlier ones.
    ///
    /// @return its round trip; 0 if no such probe is outstanding
    public long answered(int id, long now) {
        if (probes.stream().noneMatch(probe -> probe.id() == id)) {
            return 0;
        }
        Probe probe = probes.removeFirst();
        while (probe.id() != id) {
            probe = probes.removeFirst();
        }
        long roundTrip = Math.max(1, now - probe.sentAt());
        long least = base.record(roundTrip, now);
        normal.acknowledged(probe.normal(), roundTrip, least, now);
        bulk.acknowledged(probe.bulk(), roundTrip, least, now);
        return roundTrip;
    }
}
