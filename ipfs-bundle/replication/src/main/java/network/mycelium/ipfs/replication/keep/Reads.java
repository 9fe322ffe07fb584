package network.mycelium.ipfs.replication.keep;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import network.mycelium.ipfs.replication.placement.Demand;
import network.mycelium.libp2p.multiformats.Cid;

/// Counts the reads of each root on this node. Thread-safe.
final class Reads {
    /// Others are not counted until the next tick.
    private static final int MAX_ROOTS = 10_000;

    private Map<Cid, Integer> counted = new HashMap<>();
    private final Map<Cid, Demand> demands = new HashMap<>();

    synchronized void count(Cid root) {
        if (counted.size() < MAX_ROOTS || counted.containsKey(root)) {
            counted.merge(root, 1, Integer::sum);
        }
    }

    synchronized int level(Cid root) {
        return demands.getOrDefault(root, Demand.NONE).level();
    }

    /// @param holders how many nodes have a root: each sees its share of the reads
    synchronized void tick(ToIntFunction<Cid> holders) {
        Map<Cid, Integer> now = counted;
        counted = new HashMap<>();
        demands.keySet().forEach(root -> now.putIfAbsent(root, 0));
        now.forEach((root, reads) -> {
            Demand demand =
                    demands.getOrDefault(root, Demand.NONE).next((long) reads * Math.max(1, holders.applyAsInt(root)));
            if (demand.equals(Demand.NONE)) {
                demands.remove(root);
            } else {
                demands.put(root, demand);
            }
        });
    }
}
