package network.mycelium.capsules.core.lineage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.mycelium.capsules.Capsule;
import network.mycelium.libp2p.multiformats.Cid;

/// Walks the graph of capsules. No walk recurses, because a history can be millions of capsules deep.
public final class Traversal {
    private Traversal() {}

    /// Breadth-first search. It omits the start, and capsules that `find` does not know.
    ///
    /// @param next the neighbours in the direction of the search
    public static List<Capsule> nearestFirst(
            Capsule start, Function<Capsule, List<Cid>> next, Function<Cid, Optional<Capsule>> find, int limit) {
        List<Capsule> found = new ArrayList<>(List.of(start));
        Set<Cid> seen = new HashSet<>(Set.of(start.id()));
        for (int i = 0; i < found.size() && found.size() <= limit; i++) {
            for (Cid id : next.apply(found.get(i))) {
                if (found.size() <= limit && seen.add(id)) {
                    find.apply(id).ifPresent(found::add);
                }
            }
        }
        return List.copyOf(found.subList(1, found.size()));
    }

    /// Orders capsules so that each follows those of its parents that are among them.
    public static List<Capsule> parentsFirst(Collection<Capsule> capsules) {
        Map<Cid, Capsule> unvisited = new HashMap<>();
        capsules.forEach(capsule -> unvisited.put(capsule.id(), capsule));
        record Visit(Capsule capsule, Iterator<Cid> parents) {}
        List<Capsule> ordered = new ArrayList<>();
        Deque<Visit> path = new ArrayDeque<>();
        for (Capsule start : capsules) {
            if (unvisited.remove(start.id()) != null) {
                path.push(new Visit(start, start.parents().iterator()));
            }
            while (!path.isEmpty()) {
                Iterator<Cid> parents = path.element().parents();
                if (!parents.hasNext()) {
                    ordered.add(path.pop().capsule());
                    continue;
                }
                Capsule parent = unvisited.remove(parents.next());
                if (parent != null) {
                    path.push(new Visit(parent, parent.parents().iterator()));
                }
            }
        }
        return ordered;
    }
}
