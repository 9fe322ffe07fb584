package network.mycelium.identity.core.swim;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import network.mycelium.identity.core.swim.message.Message.Pace;

/// A member with whom this node has a link, or should have one.
final class Neighbour {
    final long place;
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

    Neighbour(long place, long now) {
        this.place = place;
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

    /// After how much silence it is missed.
    long timeout(Timing timing) {
        boolean eco = theirs == Pace.ACCEPTED || theirs == Pace.ECO && ours != Pace.NORMAL;
        return timing.silence() * (eco ? Timing.ECO_SILENCE : 1);
    }

    void hear(long now) {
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
