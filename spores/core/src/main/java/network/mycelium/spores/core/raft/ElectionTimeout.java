package network.mycelium.spores.core.raft;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import network.mycelium.support.deadline.DelayTracker;

/// The election timeout of one node. It is the configured one on a fast network, and grows with the measured delays:
/// late heartbeats, a majority's round trips, and the node's own pauses. Times are in milliseconds.
final class ElectionTimeout {
    /// The most that measurements add up to. A longer delay is an outage, which no timeout should cover.
    static final long LONGEST = 10_000;

    /// etcd's advice is ten round trips.
    private static final int MEANS = 10;

    private static final int PEAKS = 3;

    private record Beat(long term, long time) {}

    private final long heartbeat;
    private final long configured;
    /// Fades quickly, so that the delays of a start do not slow a later failover.
    private final DelayTracker recent = new DelayTracker(Duration.ofSeconds(10));
    /// Delays that the configured timeout does not cover. They are rare, so they are remembered for long.
    private final DelayTracker severe = new DelayTracker(Duration.ofMinutes(10));

    private final DelayTracker syncs = new DelayTracker(Duration.ofSeconds(10));
    /// Includes former leaders: a message that still comes shows that the suspicion was false.
    private final Map<String, Beat> lastBeats = new HashMap<>();

    private long ofLeader;
    private int failures;

    ElectionTimeout(RaftConfig config) {
        this.heartbeat = config.heartbeat().toMillis();
        this.configured = config.electionTimeout().toMillis();
    }

    void delayed(long delay, long now) {
        if (delay > LONGEST) {
            return;
        }
        recent.record(delay, now);
        // A delay at the limit must not keep the timeout there for long.
        severe.record(delay + heartbeat > configured ? Math.min(delay, LONGEST / 2) : 0, now);
    }

    /// A periodic heartbeat arrived, of any term.
    void beat(String from, long term, long now) {
        Beat last = lastBeats.put(from, new Beat(term, now));
        if (last != null && last.term() == term) {
            delayed(Math.max(0, now - last.time() - heartbeat), now);
        }
        lastBeats.values().removeIf(beat -> now - beat.time() > LONGEST + heartbeat);
        // A leader that handed over was never suspected, and as a follower it sends nothing to this node.
        lastBeats.values().removeIf(beat -> beat.term() < term && now - beat.time() < configured);
    }

    /// Another message arrived. If it is a former leader's first one in a later term, that leader was only slow.
    void heard(String from, long term, long now) {
        Beat last = lastBeats.get(from);
        if (last != null && last.term() < term) {
            lastBeats.remove(from);
            delayed(Math.max(0, now - last.time() - heartbeat), now);
        }
    }

    /// The connection to a member broke, so the time until its next message is no delay.
    void lost(String member) {
        lastBeats.remove(member);
    }

    void synced(long duration, long now) {
        syncs.record(Math.min(duration, LONGEST), now);
    }

    /// Only the leader measures round trips, so its followers use at least its timeout.
    void adopt(long leaders) {
        ofLeader = Math.min(leaders, LONGEST);
    }

    /// An election ended without a result.
    void failed() {
        failures++;
    }

    /// There is a leader.
    void succeeded() {
        failures = 0;
    }

    /// By this node's own measurements. A leader sends this value, so an adopted one is never passed on.
    long measured(long now) {
        long needed =
                Math.max(MEANS * recent.mean(), heartbeat + PEAKS * Math.max(recent.bound(now), severe.bound(now)));
        return Math.max(configured, Math.min(needed, LONGEST));
    }

    long millis(long now) {
        return Math.max(measured(now), ofLeader);
    }

    /// How long one election may take. It has two round trips, and two syncs in turn. One split vote is normal; each
    /// further failure doubles the time.
    ///
    /// @param least the time on a fast network
    long election(long least, long now) {
        long needed = Math.max(least, 2 * (recent.bound(now) + syncs.bound(now))) << Math.clamp(failures - 1, 0, 10);
        return Math.max(least, Math.min(needed, LONGEST));
    }
}
