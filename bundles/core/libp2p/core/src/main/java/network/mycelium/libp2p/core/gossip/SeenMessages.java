package network.mycelium.libp2p.core.gossip;

import java.time.Duration;

/// Which messages came already. For a while each is known by its id; after that a fingerprint of 64 bits is left of it,
/// for [#LONG] to twice that, or until [#MAX] to twice as many others came.
///
/// So a message that somebody plays again is refused for half an hour, and not for ever. That an author's numbers grow
/// would do that, but cannot be asked for: js-libp2p numbers its messages at random. Who must never take something
/// twice puts a time or a number of its own into it.
///
/// Fingerprints are keyed, so that nobody can make a message that passes for another's. One thread at a time.
final class SeenMessages {
    static final Duration LONG = Duration.ofMinutes(30);
    static final int MAX = 1 << 17;

    private final ExpiringSet recent;
    private final long key;
    private Fingerprints younger = new Fingerprints();
    private Fingerprints older = new Fingerprints();
    private long begun = Long.MIN_VALUE;

    SeenMessages(ExpiringSet recent, long key) {
        this.recent = recent;
        this.key = key;
    }

    void add(String id, long now) {
        recent.add(id, now);
        younger.add(fingerprint(id));
        if (younger.size() >= MAX) {
            shift(now);
        }
    }

    boolean contains(String id) {
        if (isRecent(id)) {
            return true;
        }
        long fingerprint = fingerprint(id);
        return younger.contains(fingerprint) || older.contains(fingerprint);
    }

    /// Whether it came a moment ago, as others may send it still.
    boolean isRecent(String id) {
        return recent.contains(id);
    }

    void expire(long now) {
        recent.expire(now);
        if (begun == Long.MIN_VALUE) {
            begun = now;
        } else if (now - begun >= LONG.toMillis()) {
            shift(now);
        }
    }

    private void shift(long now) {
        older = younger;
        younger = new Fingerprints();
        begun = now;
    }

    private long fingerprint(String id) {
        long hash = key;
        for (int i = 0; i < id.length(); i++) {
            hash = (hash ^ id.charAt(i)) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 32;
        }
        // Zero stands for an empty place.
        return hash == 0 ? 1 : hash;
    }
}
