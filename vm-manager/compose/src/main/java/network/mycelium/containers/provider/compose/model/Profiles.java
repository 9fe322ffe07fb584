package network.mycelium.containers.provider.compose.model;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.node.command.Suggestions;

/// Selects the services of the active profiles, and orders them by their dependencies.
final class Profiles {
    private final Node services;
    private final Collection<String> active;
    private final Set<String> ordered = new LinkedHashSet<>();

    private Profiles(Node services, Collection<String> active) {
        this.services = services;
        this.active = active;
    }

    /// @return each service after its dependencies
    static List<String> enabled(Node services, Collection<String> active) {
        var profiles = new Profiles(services, active);
        services.map().keySet().stream().filter(profiles::isEnabled).forEach(name -> profiles.visit(name, List.of()));
        return List.copyOf(profiles.ordered);
    }

    private boolean isEnabled(String name) {
        List<String> own = services.get(name, "profiles").texts();
        return services.map().containsKey(name)
                && (own.isEmpty() || active.contains("*") || !Collections.disjoint(own, active));
    }

    private void visit(String name, List<String> dependents) {
        if (ordered.contains(name)) {
            return;
        }
        List<String> chain = Stream.concat(dependents.stream(), Stream.of(name)).toList();
        services.get(name, "depends_on").map().forEach((target, dependency) -> {
            if (chain.contains(target)) {
                throw dependency.fault(
                        "the dependencies form a cycle: %s -> %s".formatted(String.join(" -> ", chain), target));
            }
            if (isEnabled(target)) {
                visit(target, chain);
            } else if (dependency.get("required").isTrue()) {
                throw dependency.fault(
                        services.map().containsKey(target)
                                ? "no active profile enables the service %s; add --profile".formatted(target)
                                : "there is no service %s.%s"
                                        .formatted(
                                                target,
                                                Suggestions.didYouMean(
                                                        target, services.map().keySet())));
            }
        });
        ordered.add(name);
    }
}
