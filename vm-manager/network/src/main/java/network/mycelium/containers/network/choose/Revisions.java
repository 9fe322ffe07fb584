package network.mycelium.containers.network.choose;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;

/// Which revision serves where only one may.
///
/// Threading: guarded by its [Chooser].
public final class Revisions {
    private long chosen = -1;

    Revisions() {}

    /// The ready replicas of the revision that a node would choose without knowing the past.
    public static List<Replica> active(ServiceView service) {
        return new Revisions()
                .choose(service.replicas().stream().filter(Replica::serving).toList(), service.wanted());
    }

    /// Goes to a newer revision once all wanted replicas of it serve, and leaves one when none of it serves: so a
    /// single
    /// replica that fails after the change does not bring the old revision back.
    ///
    /// @param serving replicas of all revisions
    List<Replica> choose(List<Replica> serving, int wanted) {
        TreeMap<Long, Long> counts =
                serving.stream().collect(Collectors.groupingBy(Replica::revision, TreeMap::new, Collectors.counting()));
        if (counts.isEmpty()) {
            return serving;
        }
        long full = counts.descendingMap().entrySet().stream()
                .filter(entry -> entry.getValue() >= Math.max(1, wanted))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(-1L);
        if (full > chosen || !counts.containsKey(chosen)) {
            chosen = full >= 0 ? full : mostOf(counts);
        }
        return serving.stream().filter(replica -> replica.revision() == chosen).toList();
    }

    private static long mostOf(Map<Long, Long> counts) {
        Function<Map.Entry<Long, Long>, Long> older = entry -> -entry.getKey();
        return counts.entrySet().stream()
                .max(Comparator.comparing(Map.Entry<Long, Long>::getValue).thenComparing(older))
                .orElseThrow()
                .getKey();
    }
}
