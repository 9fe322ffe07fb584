package network.mycelium.ipfs.replication.keep;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The disk usage of replicas, by owner. Thread-safe.
final class QuotaUsage {
    /// @param owner who wants it
    record Charge(PeerId owner, long bytes) {}

    private final Map<Cid, Charge> charges = new HashMap<>();
    private final Map<PeerId, Long> owners = new HashMap<>();
    private long total;

    synchronized void put(Cid root, Charge charge) {
        remove(root);
        charges.put(root, charge);
        owners.merge(charge.owner, charge.bytes, Long::sum);
        total += charge.bytes;
    }

    synchronized void remove(Cid root) {
        Charge gone = charges.remove(root);
        if (gone != null) {
            owners.merge(gone.owner, -gone.bytes, Long::sum);
            total -= gone.bytes;
        }
    }

    synchronized Optional<Charge> of(Cid root) {
        return Optional.ofNullable(charges.get(root));
    }

    synchronized int count() {
        return charges.size();
    }

    synchronized long total() {
        return total;
    }

    synchronized long of(PeerId owner) {
        return owners.getOrDefault(owner, 0L);
    }

    synchronized Map<Cid, Charge> all() {
        return Map.copyOf(charges);
    }
}
