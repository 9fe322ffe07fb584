package network.mycelium.component.provider.readiness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.component.provider.framework.ActivationFailure;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.framework.DsComponent;
import network.mycelium.component.provider.framework.DsComponent.MissingService;
import network.mycelium.component.provider.framework.DsComponent.State;
import org.osgi.framework.Bundle;

/// Decides which DS components keep their bundles from being ready. A failed activation and an unsatisfied mandatory
/// reference do, unless the component may wait or is an optional part of a foreign bundle.
final class DsRules {
    /// With the value `optional`: each configuration stands for a task that reports its own health, and there may be
    /// none.
    private static final String CONFIGURATION = "mycelium.configuration";

    /// With the value `optional`: the rest of the bundle works while the node belongs to no network.
    private static final String NETWORK = "mycelium.network";

    private final List<DsComponent> components;
    /// Those that wait for a configuration, a network, their own bundle, or the service of another that waits.
    private final List<DsComponent> dormant = new ArrayList<>();

    /// @param components those of the bundles that are judged together
    DsRules(List<DsComponent> components) {
        this.components = components;
        List<DsComponent> open = new ArrayList<>(components);
        for (boolean grew = true; grew; ) {
            List<DsComponent> more = open.stream().filter(this::mayWait).toList();
            dormant.addAll(more);
            grew = open.removeAll(more);
        }
    }

    private boolean mayWait(DsComponent component) {
        return switch (component.state()) {
            case UNSATISFIED_CONFIGURATION -> true;
            case DISABLED -> !component.description().defaultEnabled;
            case SATISFIED -> component.isFactory();
            case UNSATISFIED_REFERENCE ->
                component.isFactory()
                        || (component.declaresOptional(NETWORK) && component.lacksNetwork())
                        || component.missing().stream().allMatch(this::isOfDormant);
            case ACTIVE, FAILED_ACTIVATION -> false;
        };
    }

    private boolean isOfDormant(MissingService missing) {
        return dormant.stream().anyMatch(one -> one.provides(missing.service()));
    }

    List<DsComponent> all() {
        return components;
    }

    /// Those that keep their bundles from being ready, failed activations first.
    List<DsComponent> blocking() {
        return components.stream()
                .filter(this::blocks)
                .sorted(Comparator.comparing(one -> one.state() != State.FAILED_ACTIVATION))
                .toList();
    }

    /// The blocking ones without those that only wait for another of them; in a cycle, all.
    List<DsComponent> causes() {
        List<DsComponent> blocking = blocking();
        List<DsComponent> causes = blocking.stream()
                .filter(one -> one.state() == State.FAILED_ACTIVATION
                        || !one.missing().stream()
                                .allMatch(missing ->
                                        blocking.stream().anyMatch(other -> other.provides(missing.service()))))
                .toList();
        return causes.isEmpty() ? blocking : causes;
    }

    /// Whether a change waits for its activation.
    boolean isAwaited(DsComponent component) {
        return !component.isFactory() && !component.declaresOptional(CONFIGURATION);
    }

    boolean blocks(DsComponent component) {
        if (component.declaresOptional(CONFIGURATION)) {
            return false;
        }
        var traits = new BundleTraits(component.bundle());
        return switch (component.state()) {
            case FAILED_ACTIVATION ->
                !(traits.isForeign()
                        && component
                                .failure()
                                .flatMap(ActivationFailure::missingClass)
                                .filter(traits::lacksOptionalPackageOf)
                                .isPresent()
                        && worksInPart(component.bundle()));
            case UNSATISFIED_REFERENCE ->
                !dormant.contains(component)
                        && !(worksInPart(component.bundle())
                                && component.missing().stream()
                                        .noneMatch(one -> traits.requiresService(one.service())));
            default -> false;
        };
    }

    /// Whether a bundle is foreign and of use as it is, so that other parts of it may be optional.
    boolean worksInPart(Bundle bundle) {
        var traits = new BundleTraits(bundle);
        return traits.isForeign()
                && (traits.hasActivatorOrExports()
                        || components.stream().anyMatch(one -> one.bundle().equals(bundle) && one.isUp()));
    }

    /// The delayed components to activate once before a change counts. Those of a foreign library are left to its
    /// users: it may have parts that work only when they are configured.
    List<DsComponent> toProbe() {
        return components.stream()
                .filter(one -> one.state() == State.SATISFIED && !one.description().immediate && isAwaited(one))
                .filter(one -> {
                    var traits = new BundleTraits(one.bundle());
                    return !(traits.isForeign() && traits.isUsedAsLibrary());
                })
                .toList();
    }

    /// The PIDs without which bundles do nothing.
    Set<String> awaitedConfigurations() {
        Set<String> pids = new TreeSet<>();
        components.stream()
                .filter(one -> one.state() == State.UNSATISFIED_CONFIGURATION)
                .filter(one -> isAwaited(one) && !worksInPart(one.bundle()))
                .forEach(one -> pids.addAll(List.of(one.description().configurationPid)));
        return pids;
    }
}
