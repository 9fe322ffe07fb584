package network.mycelium.component.provider.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.provider.framework.ConfigHandover;
import network.mycelium.component.provider.framework.Difference;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.Overlap;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;

/// Decides whether the old bundles of a change stop before the new ones start.
///
/// @param added the bundles that the change installs
record StopOrder(InstalledState now, Solution solution, List<Resource> added, Difference difference) {
    boolean stopsFirst(UpdateOrder asked) {
        return obstacle().isPresent()
                || switch (asked) {
                    case STOP_FIRST -> !added.isEmpty() && !difference.remove().isEmpty();
                    case START_FIRST -> false;
                    case AUTOMATIC -> !added.isEmpty() && !leaving().stream().allMatch(this::mayOverlap);
                };
    }

    /// A warning if the order that was asked for is impossible.
    Optional<String> warning(UpdateOrder asked) {
        return obstacle()
                .filter(_ -> asked == UpdateOrder.START_FIRST)
                .map(why -> "the old version stops first despite --order start-first, because " + why);
    }

    private boolean mayOverlap(BundleRevision old) {
        return Resources.isPassive(old)
                || (Overlap.isDeclaredBy(old)
                        && added.stream()
                                .filter(next -> Resources.haveOneName(old, next))
                                .allMatch(Overlap::isDeclaredBy));
    }

    private List<BundleRevision> leaving() {
        return difference.remove().stream()
                .map(bundle -> bundle.adapt(BundleRevision.class))
                .filter(Objects::nonNull)
                .toList();
    }

    /// Why the new bundles cannot start beside the old ones in any case.
    private Optional<String> obstacle() {
        Set<Bundle> rewired = new HashSet<>(difference.rewire());
        if (rewired.stream().anyMatch(InstalledBundles::isFragment)) {
            return Optional.of("a fragment changes its host");
        }
        boolean reconfigures = Stream.concat(added.stream(), leaving().stream())
                .anyMatch(bundle -> ConfigHandover.isSupplier(Resources.id(bundle)));
        if (reconfigures && !leaving().isEmpty()) {
            return Optional.of("the configuration of a feature changes");
        }
        for (Resource bundle : added) {
            // An earlier version may lack the directive, and still hold what made its successor a singleton.
            if (now.named(Resources.name(bundle)).stream()
                    .anyMatch(old -> Resources.isSingleton(bundle)
                            || (Resources.isSingleton(old)
                                    && difference.remove().contains(old.getBundle())))) {
                return Optional.of(Resources.name(bundle) + " is a singleton");
            }
        }
        return solution.graph().closure(added, bundle -> true).stream()
                .filter(bundle -> bundle instanceof BundleRevision r && rewired.contains(r.getBundle()))
                .findFirst()
                .map(bundle -> "the new one needs %s, which is rewired".formatted(Resources.id(bundle)));
    }
}
