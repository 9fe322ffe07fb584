package network.mycelium.component.director.instance;

import java.util.HashMap;
import java.util.Map;
import network.mycelium.component.Directive;

/// Where the replicas of one signed directive are placed. Its ordinals share one. Not thread-safe.
final class Occupancy {
    private final Directive directive;
    private final Map<String, Integer> atPlace = new HashMap<>();
    private final Map<Site, Integer> onSite = new HashMap<>();

    Occupancy(Directive directive) {
        this.directive = directive;
    }

    void change(Site site, int replicas) {
        atPlace.merge(site.place(directive), replicas, Integer::sum);
        onSite.merge(site, replicas, Integer::sum);
    }

    int on(Site site) {
        return onSite.getOrDefault(site, 0);
    }

    /// The replicas on all nodes with the same value of the spread label; 0 if there is no such label.
    int around(Site site) {
        return directive.spread().label().isEmpty() ? 0 : atPlace.getOrDefault(site.place(directive), 0);
    }

    /// Whether the limits of the spread allow another replica there.
    boolean admits(Site site) {
        return on(site) < directive.spread().perNode() && !isPlaceFull(site);
    }

    private boolean isPlaceFull(Site site) {
        return directive.spread().most() > 0
                && around(site) >= directive.spread().most();
    }

    /// Which limit [#admits] no further replica; empty if none.
    String limit(Site site) {
        if (isPlaceFull(site)) {
            return "%s=%s has %d already, the most"
                    .formatted(
                            directive.spread().label(),
                            site.place(directive),
                            directive.spread().most());
        }
        return admits(site) ? "" : "has %d already, the most for one node".formatted(on(site));
    }
}
