package network.mycelium.libp2p.provider.yamux;

import static network.mycelium.libp2p.TrafficClass.BULK;
import static network.mycelium.libp2p.TrafficClass.CONTROL;
import static network.mycelium.libp2p.TrafficClass.DEFAULT;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.libp2p.core.congestion.CongestionControl;

/// Orders the writers that wait to send a frame: by traffic class, and in turn within a class. Used under the lock of
/// the [FrameWriter].
final class SendQueue {
    /// Default frames after which a waiting bulk frame goes first, so that a saturated connection does not starve it.
    private static final int MAX_OVERTAKEN = 8;

    private final CongestionControl congestion;
    private final Uplink uplink;
    private final List<Deque<Condition>> waiting =
            List.of(new ArrayDeque<>(0), new ArrayDeque<>(0), new ArrayDeque<>(0));
    private int overtaken;

    SendQueue(CongestionControl congestion, Uplink uplink) {
        this.congestion = congestion;
        this.uplink = uplink;
    }

    private Deque<Condition> of(TrafficClass traffic) {
        return waiting.get(traffic.ordinal());
    }

    void join(TrafficClass traffic, Condition writer) {
        if (traffic == BULK && of(BULK).isEmpty()) {
            congestion.share(uplink.senders.incrementAndGet());
        }
        of(traffic).addLast(writer);
    }

    void leave(TrafficClass traffic, Condition writer) {
        of(traffic).remove(writer);
        if (traffic == BULK && of(BULK).isEmpty()) {
            uplink.senders.decrementAndGet();
        }
        wake();
    }

    /// @param writer null for one that has not joined
    boolean isFirst(TrafficClass traffic, Condition writer) {
        return of(traffic).peekFirst() == writer;
    }

    /// Whether a frame of another class goes first.
    boolean yields(TrafficClass traffic, long now) {
        return switch (traffic) {
            case CONTROL -> false;
            case DEFAULT -> isReady(CONTROL, now) || overtaken >= MAX_OVERTAKEN && isReady(BULK, now);
            case BULK -> isReady(CONTROL, now) || overtaken < MAX_OVERTAKEN && isReady(DEFAULT, now);
        };
    }

    private boolean isReady(TrafficClass traffic, long now) {
        return !of(traffic).isEmpty() && congestion.allowance(traffic, now) > 0;
    }

    void sent(TrafficClass traffic) {
        if (traffic == BULK) {
            overtaken = 0;
        } else if (traffic == DEFAULT && !of(BULK).isEmpty()) {
            overtaken = Math.min(MAX_OVERTAKEN, overtaken + 1);
        }
    }

    /// Has the first writer of each class look again.
    void wake() {
        for (Deque<Condition> writers : waiting) {
            if (!writers.isEmpty()) {
                writers.getFirst().signal();
            }
        }
    }
}
