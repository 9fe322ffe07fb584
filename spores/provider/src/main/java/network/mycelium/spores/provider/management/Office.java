package network.mycelium.spores.provider.management;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// What one node does for all.
enum Office {
    /// Says who is missing, and what does not run as it is directed.
    NETWORK,
    /// Pauses rollouts while too many nodes are unreachable.
    UPDATES,
    /// Says where settings that are directed do not hold.
    CONFIGURATION;

    /// Under which the primary spore has them.
    static final String PREFIX = "managers/";

    String key() {
        return PREFIX + text();
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Assigns each office: its holder keeps it while eligible, and otherwise the node with the fewest offices
    /// gets it.
    ///
    /// @param now peer ids of those who have one
    /// @param able peer ids of those who could have one; none leaves all as it is
    static Map<Office, String> give(Map<Office, String> now, Collection<String> able) {
        Map<Office, String> next = new EnumMap<>(Office.class);
        now.forEach((office, peer) -> {
            if (able.contains(peer) || able.isEmpty()) {
                next.put(office, peer);
            }
        });
        List<String> candidates = able.stream().sorted().toList();
        for (Office office : values()) {
            candidates.stream()
                    .min(Comparator.comparingLong(
                            peer -> next.values().stream().filter(peer::equals).count()))
                    .ifPresent(peer -> next.putIfAbsent(office, peer));
        }
        return next;
    }
}
