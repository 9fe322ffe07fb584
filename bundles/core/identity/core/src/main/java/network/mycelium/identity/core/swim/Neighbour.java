package network.mycelium.identity.core.swim;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import network.mycelium.identity.core.swim.message.Message.Pace;

/// A member with whom this node has a link, or should have one.
final class Neighbour {
    /// A member is missed when its heartbeat is this many times as late as the worst one of the last minutes.
    private static final int MARGIN = 3;

    final long place;
    private final Lateness ownPauses;
    private Lateness lateness = new Lateness();
    /// Whether a heartbeat has been expected since its last message.
    private boolean expected;
    boolean linked;
    /// Whether a message of it has ever arrived.
    boolean met;
    /// When its last message arrived. A new link proves nothing, because a stream opens without a response.
    long spoke;
    /// Whether this node watches it, and it this node.
    boolean watched;
    /// Whether its machine refused a connection after the last one broke.
    boolean refused;
    /// From when its timeout runs: its last message, a new link, or the time by which it should have one.
    long heard;
    /// When others who watch it say that they last heard it.
    final Map<Long, Long> vouches = new HashMap<>();
    long asked;
    long nextBeat;
    long beats;

    /// What its last heartbeat announced, and what this node's last one did.
    Pace theirs = Pace.NORMAL;

    Pace ours = Pace.NORMAL;
    /// Whether its sum was another one than this node's the last time.
    boolean differs;
    /// Signatures that it passed on and that are none: honest members check what they pass on.
    int forged;
    /// Members of whom it is told with the next message: their words, and who misses them.
    final Set<Long> words = new LinkedHashSet<>();

    final Set<Long> doubts = new LinkedHashSet<>();

    Neighbour(long place, Lateness ownPauses, long now) {
        this.place = place;
        this.ownPauses = ownPauses;
        this.heard = now;
    }

    /// The interval of the heartbeats that it is sent. It must have been told of a longer one.
    long beat(Timing timing) {
        return timing.beat() * (isEco() ? Timing.ECO_BEAT : 1);
    }

    /// Whether both ends have agreed on the longer interval.
    boolean isEco() {
        return theirs != Pace.NORMAL && ours != Pace.NORMAL;
    }

    /// The configured silence after which it is missed.
    long minTimeout(Timing timing) {
        return timing.silence() * (sendsEco() ? Timing.ECO_SILENCE : 1);
    }

    /// After how much silence it is missed, given the measured delays.
    long timeout(Timing timing) {
        return Math.max(minTimeout(timing), theirBeat(timing) + MARGIN * delay());
    }

    /// By how much its next heartbeat may be late: through its pauses, the link, or the pauses of this node.
    long delay() {
        return Math.max(lateness.worst(), ownPauses.worst());
    }

    private boolean sendsEco() {
        return theirs == Pace.ACCEPTED || theirs == Pace.ECO && ours != Pace.NORMAL;
    }

    private long theirBeat(Timing timing) {
        return timing.beat() * (sendsEco() ? Timing.ECO_BEAT : 1);
    }

    /// The time for which it was down is no delay.
    void restarted() {
        lateness = new Lateness();
        expected = false;
    }

    /// It was taken for dead, and has been running all the time.
    void refuted(Timing timing, long now) {
        lateness.record(minTimeout(timing), now);
    }

    void hear(Timing timing, long now) {
        if (expected && watched) {
            // Capped, so that each refuted suspicion triples the timeout, and one long outage does no more.
            lateness.record(Math.min(now - spoke - theirBeat(timing), timeout(timing)), now);
        }
        expected = watched;
        heard = now;
        spoke = now;
        met = true;
        if (!vouches.isEmpty()) {
            vouches.clear();
        }
    }

    /// One other's word is good for a while; then it takes two, so that no single member keeps a dead one alive.
    long silence(long now, long enough) {
        if (vouches.isEmpty()) {
            return now - heard;
        }
        int needed = now - heard < enough ? 1 : 2;
        return vouches.values().stream()
                .sorted(Comparator.reverseOrder())
                .skip(needed - 1L)
                .findFirst()
                .map(vouched -> now - Math.max(heard, vouched))
                .orElse(now - heard);
    }

    void excuse(long millis) {
        heard += millis;
        spoke += millis;
        vouches.replaceAll((by, at) -> at + millis);
    }
}
