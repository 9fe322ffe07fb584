package network.mycelium.component.provider.framework;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.namespace.IdentityNamespace;

/// What follows for the bundles that stay when a change adds, replaces or removes configurations of features.
public record Reconfiguration(NodeSet from, NodeSet to) {
    /// The bundles that stay in the components whose configuration changes. They must be ready afterwards.
    public List<Bundle> affected(Map<String, Bundle> installed) {
        return to.components().values().stream()
                .filter(component -> !changed(component).isEmpty())
                .flatMap(component -> component.bundles().stream())
                .distinct()
                .filter(from.running()::contains)
                .map(installed::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /// Those of them that may read their configuration only at their start, unless other components use them. A
    /// server with a managed service keeps running, because it would start with its defaults.
    Set<Bundle> restarted(Map<String, Bundle> installed) {
        Set<String> before = from.running();
        Set<Bundle> restarted = new HashSet<>();
        for (ComponentRecord component : to.components().values()) {
            Set<String> changed = changed(component);
            if (changed.isEmpty()) {
                continue;
            }
            Set<String> listed = listed(component, changed);
            for (String digest : component.bundles()) {
                Bundle bundle = installed.get(digest);
                if (bundle != null
                        && before.contains(digest)
                        && !ConfigHandover.isSupplier(to.id(digest))
                        && !isShared(digest)
                        && needsRestart(bundle, listed.contains(digest), changed)) {
                    restarted.add(bundle);
                }
            }
        }
        return restarted;
    }

    /// The suppliers that only one of the two versions of a component has, by name and version.
    private Set<String> changed(ComponentRecord component) {
        Set<String> after = suppliers(to, component);
        Set<String> changed = new HashSet<>();
        for (ComponentRecord old : from.components().values()) {
            if (old.name().equals(component.name()) && (old.key().equals(component.key()) || isReplaced(old))) {
                Set<String> before = suppliers(from, old);
                Stream.concat(before.stream(), after.stream())
                        .filter(one -> before.contains(one) != after.contains(one))
                        .forEach(changed::add);
            }
        }
        return changed;
    }

    private boolean isReplaced(ComponentRecord old) {
        return !to.components().containsKey(old.key());
    }

    private static Set<String> suppliers(NodeSet set, ComponentRecord component) {
        return component.bundles().stream()
                .map(set::id)
                .filter(ConfigHandover::isSupplier)
                .collect(Collectors.toSet());
    }

    /// The bundles of the component's own feature, and of the features that have a new configuration.
    private Set<String> listed(ComponentRecord component, Set<String> changed) {
        Set<String> listed = new HashSet<>();
        for (String feature : component.bundles()) {
            List<String> members = to.links().getOrDefault(feature, Set.of()).stream()
                    .filter(link -> link.capability().startsWith(IdentityNamespace.IDENTITY_NAMESPACE + "="))
                    .map(Link::provider)
                    .toList();
            if (feature.equals(component.root()) || members.stream().map(to::id).anyMatch(changed::contains)) {
                listed.addAll(members);
            }
        }
        return listed;
    }

    private boolean isShared(String digest) {
        return to.components().values().stream()
                        .filter(one -> one.bundles().contains(digest))
                        .count()
                > 1;
    }

    /// A Blueprint container has a managed service too, but by default its beans keep their first values.
    private static boolean needsRestart(Bundle bundle, boolean isListed, Set<String> changed) {
        var traits = new BundleTraits(bundle);
        List<ServiceReference<?>> managed = Stream.of("ManagedService", "ManagedServiceFactory")
                .flatMap(type -> traits.registered("org.osgi.service.cm." + type).stream())
                .toList();
        if (!new BundleTraits(bundle).hasBlueprint()) {
            return isListed && managed.isEmpty() && traits.startsItself();
        }
        return isListed
                || traits.registered().isEmpty()
                || managed.stream()
                        .map(service ->
                                ConfigHandover.plain(String.valueOf(service.getProperty(Constants.SERVICE_PID))))
                        .anyMatch(pid ->
                                changed.stream().map(ConfigHandover::label).anyMatch(one -> one.startsWith(pid)));
    }
}
