package network.mycelium.component.provider.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.Earlier;
import org.osgi.framework.VersionRange;
import org.osgi.resource.Resource;

/// What a load, an update or a rollback asks of the [Solver].
///
/// @param requirement for the root bundle, in the syntax of `Require-Capability`
/// @param allowed the versions that the caller named; users leave other versions even for an older one
/// @param replaced the component that is updated; empty for a load, and for a library that is no component
/// @param outgoing the installed versions whose users should move to the root
/// @param earlier what a rollback restores
/// @param cached the bundles of `earlier` that are in the cache and not installed; no index need list them
/// @param avoid digests of bundles that must not be chosen
record Goal(
        String requirement,
        VersionRange allowed,
        Optional<ComponentRecord> replaced,
        List<? extends Resource> outgoing,
        Optional<Earlier> earlier,
        List<Resource> cached,
        Set<String> avoid) {

    /// Whether the root is a dependency of components and not one itself.
    boolean isLibrary() {
        return replaced.isEmpty() && !outgoing.isEmpty();
    }

    boolean isLoad() {
        return replaced.isEmpty() && outgoing.isEmpty();
    }

    /// Whether the users of an installed bundle should move to the root.
    boolean supersedes(Resource root, Resource old) {
        return old != root
                && outgoing.contains(old)
                && (!Resources.isNewer(old, root) || !allowed.includes(Resources.version(old)));
    }

    Map<String, Set<Link>> earlierLinks() {
        return earlier.map(Earlier::links).orElse(Map.of());
    }
}
