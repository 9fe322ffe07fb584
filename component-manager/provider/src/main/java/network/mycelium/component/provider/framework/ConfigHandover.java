package network.mycelium.component.provider.framework;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import org.osgi.framework.Bundle;
import org.osgi.framework.namespace.IdentityNamespace;

/// Splits the bundles that a change removes. One that supplies a feature's configuration goes only when its successor
/// has started, because a server would fall back to its defaults in between.
///
/// @param first those to remove before anything starts
/// @param last those to remove when the new suppliers run
public record ConfigHandover(List<Bundle> first, List<Bundle> last) {
    public static final ConfigHandover NONE = new ConfigHandover(List.of(), List.of());

    /// As `karaf.config.LABEL.HASH`; see docs/formats.md.
    private static final String PREFIX = "karaf.config.";

    /// Starts one bundle.
    public interface Start<E extends Exception> {
        void start(Bundle bundle) throws E;
    }

    public static ConfigHandover of(List<Bundle> removed, NodeSet next) {
        Set<String> supplied = next.running().stream()
                .map(digest -> next.id(digest).split(" ", 2)[0])
                .filter(name -> name.startsWith(PREFIX))
                .map(ConfigHandover::withoutHash)
                .collect(Collectors.toSet());
        var parts = removed.stream()
                .collect(Collectors.partitioningBy(
                        bundle -> isSupplier(bundle) && supplied.contains(withoutHash(bundle.getSymbolicName()))));
        return new ConfigHandover(parts.get(false), parts.get(true));
    }

    /// Starts bundles in their order, after the new suppliers have replaced the old ones.
    public <E extends Exception> void start(List<Bundle> ordered, Start<E> start, Consumer<List<Bundle>> remove)
            throws E {
        List<Bundle> rest = new ArrayList<>(ordered);
        if (!last.isEmpty()) {
            for (Bundle bundle : ordered) {
                if (isSupplier(bundle)) {
                    start.start(bundle);
                    rest.remove(bundle);
                }
            }
            remove.accept(last);
        }
        for (Bundle bundle : rest) {
            start.start(bundle);
        }
    }

    /// The digests of the bundles that a feature with a new configuration lists, unless other components use them.
    /// They restart, because some read their configuration only then, and a failure would not show before.
    static Set<String> reconfigured(NodeSet from, NodeSet to) {
        Set<String> before = from.running();
        Set<String> listed = new HashSet<>();
        for (Set<Link> links : to.links().values()) {
            if (links.stream().map(Link::provider).anyMatch(one -> isSupplier(to, one) && !before.contains(one))) {
                links.stream()
                        .filter(link -> link.capability().startsWith(IdentityNamespace.IDENTITY_NAMESPACE + "="))
                        .forEach(link -> listed.add(link.provider()));
            }
        }
        listed.retainAll(before);
        listed.removeIf(digest -> isSupplier(to, digest)
                || to.components().values().stream()
                                .filter(one -> one.bundles().contains(digest))
                                .count()
                        > 1);
        return listed;
    }

    private static boolean isSupplier(NodeSet set, String digest) {
        return set.bundles().containsKey(digest) && set.id(digest).startsWith(PREFIX);
    }

    private static boolean isSupplier(Bundle bundle) {
        return String.valueOf(bundle.getSymbolicName()).startsWith(PREFIX);
    }

    private static String withoutHash(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }
}
