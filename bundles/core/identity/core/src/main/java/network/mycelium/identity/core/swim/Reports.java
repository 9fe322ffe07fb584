package network.mycelium.identity.core.swim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.identity.core.swim.message.Alive;

/// Words of members whose report this node has not yet: one neighbour is asked for it, another one if it does not
/// answer.
final class Reports {
    /// At the bound the oldest is forgotten; a comparison finds it again.
    static final int MAX = 20_000;

    private static final long TIMEOUT = 2000;
    private static final int MAX_SOURCES = 4;

    private static final class Missing {
        private final Alive alive;
        private final Set<Long> sources = new LinkedHashSet<>();
        private long asked;

        private Missing(Alive alive) {
            this.alive = alive;
        }
    }

    private final Map<Long, Missing> missing = new LinkedHashMap<>();

    /// @return whether that neighbour is to be asked now
    boolean isToAsk(Alive alive, long from, long now) {
        Missing before = missing.get(alive.place());
        if (before != null && !alive.version().isAfter(before.alive.version())) {
            if (before.sources.size() < MAX_SOURCES) {
                before.sources.add(from);
            }
            return false;
        }
        var fresh = new Missing(alive);
        fresh.asked = now;
        missing.put(alive.place(), fresh);
        if (missing.size() > MAX) {
            missing.remove(missing.keySet().iterator().next());
        }
        return true;
    }

    /// A word that waits for its report, and whose signature was checked.
    Optional<Alive> awaited(Alive alive) {
        return Optional.ofNullable(missing.get(alive.place()))
                .map(one -> one.alive)
                .filter(known -> known.version().equals(alive.version())
                        && Arrays.equals(known.hash(), alive.hash())
                        && Arrays.equals(known.signature(), alive.signature()));
    }

    boolean isEmpty() {
        return missing.isEmpty();
    }

    void end(long place) {
        missing.remove(place);
    }

    /// Whom to ask once more, and for whom. What nobody has any more is forgotten.
    Map<Long, List<Long>> late(long now) {
        Map<Long, List<Long>> again = new LinkedHashMap<>();
        missing.values().removeIf(one -> {
            if (now - one.asked < TIMEOUT) {
                return false;
            }
            if (one.sources.isEmpty()) {
                return true;
            }
            long next = one.sources.iterator().next();
            one.sources.remove(next);
            one.asked = now;
            again.computeIfAbsent(next, source -> new ArrayList<>()).add(one.alive.place());
            return false;
        });
        return again;
    }
}
