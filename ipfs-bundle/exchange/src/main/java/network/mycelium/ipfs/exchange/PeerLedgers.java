package network.mycelium.ipfs.exchange;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Counts what went to whom and came from whom; of the 1,024 peers who had something to do with it last. Safe from any
/// thread.
final class PeerLedgers {
    private static final int MAX = 1_024;

    private static final class Counts {
        private long sent;
        private long received;
        private long lies;
    }

    private final SequencedMap<PeerId, Counts> counts = new LinkedHashMap<>();
    private long totalSent;
    private long totalReceived;

    private Counts of(PeerId peer) {
        Counts known = counts.get(peer);
        if (known == null) {
            known = new Counts();
            counts.put(peer, known);
            if (counts.size() > MAX) {
                counts.pollFirstEntry();
            }
        }
        return known;
    }

    synchronized void sent(PeerId peer, long bytes) {
        of(peer).sent += bytes;
        totalSent += bytes;
    }

    synchronized void received(PeerId peer, long bytes) {
        of(peer).received += bytes;
        totalReceived += bytes;
    }

    synchronized long totalSent() {
        return totalSent;
    }

    synchronized long totalReceived() {
        return totalReceived;
    }

    /// @return how often it did
    synchronized long lied(PeerId peer) {
        return ++of(peer).lies;
    }

    synchronized void met(PeerId peer) {
        counts.putLast(peer, of(peer));
    }

    synchronized List<Partner> all(Function<PeerId, List<Cid>> wants) {
        return counts.entrySet().stream()
                .map(entry -> new Partner(
                        entry.getKey(),
                        entry.getValue().sent,
                        entry.getValue().received,
                        entry.getValue().lies,
                        wants.apply(entry.getKey())))
                .toList();
    }
}
