package network.mycelium.libp2p.core.congestion;

import java.util.concurrent.TimeUnit;

/// Limits the unacknowledged bytes of one traffic class, so that they add a target delay to the round trip.
///
/// As in LEDBAT (RFC 6817), the window changes in proportion to the distance from the target. As in CoDel (RFC 8289),
/// only a delay that persists counts as a queue: a retransmission or a CPU pause at either end delays one flight only.
/// Times are nanoseconds.
final class DelayWindow {
    /// The period of a CPU quota.
    private static final long MAX_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PERSISTENT = 2 * MAX_PAUSE;
    private static final long DRAIN_PERIOD = TimeUnit.SECONDS.toNanos(30);
    private static final long MAX_DRAIN = TimeUnit.SECONDS.toNanos(2);
    private static final int MIN_FRAMES = 5;
    /// Each frame has a probe, and go-libp2p queues 32 responses.
    private static final int MAX_FRAMES = 24;
    private static final int MIN_FRAME = 1 << 10;
    private static final int MIN_WINDOW = 2 * MIN_FRAME;
    private static final int MAX_WINDOW = 32 << 20;
    /// The response to a change shows one round trip later, so a gain of 1 would oscillate.
    private static final double GAIN = 0.5;

    /// What a probe acknowledges.
    ///
    /// @param sent all bytes before it
    /// @param flight those of them that were unacknowledged then
    /// @param since when the first byte after the previous probe was sent
    record Mark(long sent, long flight, long since) {}

    private final long target;
    private final int sharedFloor;
    private int floor;
    private double window;
    /// Per window; so many that one takes a small part of the target on the link.
    private double frames = MIN_FRAMES;
    private boolean slowStart = true;
    private long sent;
    private long probed;
    private long acknowledged;
    private long unprobedSince;
    private long lastResponse;
    private long lastGap;
    private boolean above;
    private long aboveSince;
    /// How long the queue needs to empty; 0 while there is none.
    private long drain;

    /// @param sharedFloor the smallest window of all connections together, which keeps a transfer from starving
    DelayWindow(long target, int sharedFloor) {
        this.target = target;
        this.sharedFloor = sharedFloor;
        this.floor = sharedFloor;
    }

    void share(int connections) {
        floor = Math.max(MIN_WINDOW, sharedFloor / connections);
    }

    /// The size of the next frame; 0 while the window is full.
    int allowance(long now) {
        // A standing queue would become part of the base delay. All connections of a node read the same clock, so they
        // let it empty at the same moment.
        boolean draining = isDraining(now);
        return sent - acknowledged < (draining ? MIN_FRAME : size()) ? frame() : 0;
    }

    private boolean isDraining(long now) {
        return Math.floorMod(now, DRAIN_PERIOD) < drain;
    }

    private double size() {
        return Math.max(window, floor);
    }

    private int frame() {
        return Math.max(MIN_FRAME, (int) (size() / frames));
    }

    void sent(int bytes, long now) {
        if (sent == probed) {
            unprobedSince = now;
        }
        sent += bytes;
    }

    boolean needsProbe() {
        return sent - probed >= frame();
    }

    Mark mark() {
        probed = sent;
        return new Mark(sent, sent - acknowledged, unprobedSince);
    }

    void acknowledged(Mark mark, long roundTrip, long base, long now) {
        long bytes = mark.sent() - acknowledged;
        if (bytes == 0) {
            return;
        }
        acknowledged = mark.sent();
        frames = Math.clamp(2.0 * (base + target) / target, MIN_FRAMES, MAX_FRAMES);
        long queue = Math.max(0, roundTrip - base - pause(bytes, roundTrip, now));
        double offTarget = (double) (target - queue) / (base + target);
        double rate = (double) bytes / Math.max(1, now - mark.since());
        // A window that is hardly used says nothing about the path.
        boolean used = 2 * Math.max((double) mark.flight(), rate * (base + target)) >= size();
        if (used) {
            slowStart &= roundTrip - base < target / 2;
        }
        if (!isDraining(now)) {
            drain = used && queue > target / 2 ? Math.min(MAX_DRAIN, 2 * Math.max(roundTrip, base + target)) : 0;
        }
        if (queue <= target) {
            above = false;
            resize(used ? bytes * (slowStart ? 1 : GAIN * offTarget) : 0);
        } else if (!above) {
            above = true;
            aboveSince = now;
        } else if (now - roundTrip - aboveSince >= PERSISTENT) {
            resize(bytes * GAIN * Math.max(-1, offTarget));
        }
    }

    /// The part of a round trip that a pause explains. A queue spaces the responses evenly. An end that runs in time
    /// slices delays every flight as well, but sends or reads the responses in bursts.
    private long pause(long bytes, long roundTrip, long now) {
        long gap = now - lastResponse;
        lastResponse = now;
        if (gap < bytes / size() * roundTrip / 20) {
            // The target covers a part of it.
            return Math.max(0, Math.min(MAX_PAUSE, lastGap) - target * 3 / 4);
        }
        lastGap = gap;
        return 0;
    }

    private void resize(double change) {
        if (change != 0) {
            window = Math.min(MAX_WINDOW, size() + change);
        }
    }
}
