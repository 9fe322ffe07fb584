package network.mycelium.libp2p.provider.gossip;

import java.time.Duration;
import network.mycelium.libp2p.core.gossip.GossipConfig;
import network.mycelium.libp2p.core.gossip.GossipRouter;

/// Runs the heartbeats of a router, and leaves them out while it is idle. Used under the router's lock.
final class GossipHeartbeat {
    static final Duration RESTING = Duration.ofMinutes(1);

    private final GossipRouter router;
    private final Duration period;

    /// After so many heartbeats without traffic, the message cache is empty and each promise is kept or broken.
    private final long quiet;

    private long sinceUse;
    private long last;
    private boolean resting;

    GossipHeartbeat(GossipRouter router, GossipConfig config) {
        this.router = router;
        this.period = config.heartbeat();
        this.quiet = config.historyLength() + config.iwantFollowup().dividedBy(period) + 2;
    }

    /// @return the wait for the next one
    Duration beat(long now) {
        if (resting) {
            router.skipped(Math.max(0, (now - last) / period.toMillis() - 1), now);
        }
        router.heartbeat(now);
        last = now;
        resting = ++sinceUse >= quiet && router.isSettled();
        return resting ? RESTING : period;
    }

    /// Call it before each other use of the router, which then is as if no heartbeat had been left out.
    ///
    /// @return whether heartbeats have to resume
    boolean use(long now) {
        sinceUse = 0;
        boolean rested = resting;
        if (rested && now - last >= period.toMillis()) {
            beat(now);
        }
        resting = false;
        return rested;
    }
}
