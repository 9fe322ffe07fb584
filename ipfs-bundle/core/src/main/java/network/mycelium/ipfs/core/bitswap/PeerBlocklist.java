package network.mycelium.ipfs.core.bitswap;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;

/// Peers who sent wrong blocks, of which the last 1,024 are not asked for ten minutes. Times are in nanoseconds.
final class PeerBlocklist {
    private static final long DISTRUST = TimeUnit.MINUTES.toNanos(10);
    private static final int MAX = 1_024;

    private final SequencedMap<PeerId, Long> until = new LinkedHashMap<>();

    void add(PeerId peer, long now) {
        until.put(peer, now + DISTRUST);
        if (until.size() > MAX) {
            until.pollFirstEntry();
        }
    }

    boolean has(PeerId peer, long now) {
        return until.getOrDefault(peer, now) > now;
    }
}
