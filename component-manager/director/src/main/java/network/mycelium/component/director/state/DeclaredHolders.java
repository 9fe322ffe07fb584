package network.mycelium.component.director.state;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.component.state.StateHolder;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRevision;

/// Compares the [StateHolder] services that bundles declare with the registered ones. A component registers its holders
/// one by one, so the first of them does not list all its data.
final class DeclaredHolders {
    private static final String COMPONENT = "mycelium.component";

    private DeclaredHolders() {}

    /// The components that have yet to register a holder.
    static Set<String> awaited(List<Bundle> bundles, Collection<StateHolder> registered) {
        Set<String> awaited = new HashSet<>();
        for (Bundle bundle : bundles) {
            BundleRevision revision = bundle.adapt(BundleRevision.class);
            long declared = revision == null
                    ? 0
                    : revision.getDeclaredCapabilities("osgi.service").stream()
                            .filter(DeclaredHolders::isHolder)
                            .count();
            if (declared == 0) {
                continue;
            }
            List<StateHolder> own = registered.stream()
                    .filter(holder -> bundle.equals(FrameworkUtil.getBundle(holder.getClass())))
                    .toList();
            if (own.size() < declared) {
                own.forEach(holder -> awaited.add(holder.component()));
                revision.getDeclaredCapabilities(COMPONENT)
                        .forEach(one ->
                                awaited.add(String.valueOf(one.getAttributes().get(COMPONENT))));
            }
        }
        return awaited;
    }

    private static boolean isHolder(BundleCapability service) {
        return service.getAttributes().get(Constants.OBJECTCLASS) instanceof Collection<?> types
                && types.contains(StateHolder.class.getName());
    }
}
