package network.mycelium.component.provider.framework;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;

/// Makes the framework wire bundles as a [NodeSet] says, so that its wiring does not depend on the order of earlier
/// changes. Nothing is wired to a bundle that is uninstalled or about to be. The core is never wired to a component:
/// removing that component would restart the core. Thread-safe.
public final class WiringHook implements ResolverHook {
    private record Target(Set<String> running, Map<String, Set<Link>> links) {}

    private final long lastCoreBundle;
    private volatile Target target = new Target(Set.of(), Map.of());

    public WiringHook(BundleContext context) {
        this.lastCoreBundle = Arrays.stream(context.getBundles())
                .filter(bundle -> InstalledBundles.digest(bundle).isEmpty())
                .mapToLong(Bundle::getBundleId)
                .max()
                .orElse(0);
        context.registerService(ResolverHookFactory.class, triggers -> this, null);
    }

    /// Applies to all that is resolved from now on. The framework is free in wiring a bundle without links.
    public void follow(NodeSet set) {
        target = new Target(set.running(), set.links());
    }

    @Override
    public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
        Target now = target;
        BundleRevision requirer = requirement.getRevision();
        if (requirer.getBundle().getBundleId() <= lastCoreBundle) {
            candidates.removeIf(c -> provider(c, requirer).isPresent() && !Wires.isExtension(c.getRevision()));
            return;
        }
        Optional<String> digest = Wires.digest(requirer);
        boolean isLeaving = digest.filter(d -> !now.running().contains(d)).isPresent();
        candidates.removeIf(c -> c.getRevision().getBundle().getState() == Bundle.UNINSTALLED
                || provider(c, requirer)
                        .filter(d -> isLeaving
                                ? Wires.isHost(requirement) && now.running().contains(d)
                                : !now.running().contains(d))
                        .isPresent());
        boolean isDynamic = Wires.isDynamic(requirement)
                || (requirer.getWiring() != null && !InstalledBundles.isFragment(requirer.getBundle()));
        if (!isDynamic) {
            digest.map(now.links()::get).ifPresent(links -> keepLinked(requirement, candidates, links));
        }
    }

    private static void keepLinked(
            BundleRequirement requirement, Collection<BundleCapability> candidates, Set<Link> links) {
        BundleRevision requirer = requirement.getRevision();
        List<BundleCapability> kept = candidates.stream()
                .filter(c -> provider(c, requirer)
                        .filter(d -> links.contains(new Link(Wires.key(c), d)))
                        .isPresent())
                .toList();
        if (kept.isEmpty()) {
            kept = candidates.stream()
                    .filter(c -> provider(c, requirer).isEmpty())
                    .toList();
        }
        // An index may leave out a requirement of the manifest; then the framework chooses.
        boolean isUnplanned = kept.isEmpty()
                && !Wires.isOptional(requirement)
                && candidates.stream()
                        .map(Wires::key)
                        .noneMatch(key ->
                                links.stream().anyMatch(l -> l.capability().equals(key)));
        if (!isUnplanned) {
            candidates.retainAll(kept);
        }
    }

    /// The digest of the bundle that has a capability, unless that is the core or the requirer itself.
    private static Optional<String> provider(BundleCapability capability, BundleRevision requirer) {
        return capability.getRevision() == requirer ? Optional.empty() : Wires.digest(capability.getRevision());
    }

    @Override
    public void filterResolvable(Collection<BundleRevision> candidates) {
        // Every bundle may be resolved.
    }

    @Override
    public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
        // The framework's rule applies.
    }

    @Override
    public void end() {
        // No state is kept for one resolution.
    }
}
