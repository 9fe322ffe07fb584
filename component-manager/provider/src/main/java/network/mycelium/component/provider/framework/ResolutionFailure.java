package network.mycelium.component.provider.framework;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Namespace;

/// Asks the framework why it did not resolve bundles that the index did: an index can leave out requirements, such as
/// the one for native code.
public final class ResolutionFailure {
    private ResolutionFailure() {}

    public static String explain(InstalledBundles installed, Collection<Bundle> bundles) {
        List<Bundle> unresolved =
                bundles.stream().filter(b -> b.getState() == Bundle.INSTALLED).toList();
        String missing = unresolved.stream()
                .flatMap(bundle -> bundle.adapt(BundleRevision.class).getRequirements(null).stream()
                        .filter(r -> Wires.isWired(r) && !Wires.isOptional(r) && !Wires.isDynamic(r))
                        .filter(r -> !Wires.isHost(r)
                                && installed.wiring().findProviders(r).isEmpty())
                        .map(r -> "%s requires %s %s, which this node does not offer%s"
                                .formatted(
                                        name(bundle),
                                        r.getNamespace(),
                                        r.getDirectives().getOrDefault(Namespace.REQUIREMENT_FILTER_DIRECTIVE, ""),
                                        platform(r.getNamespace()))))
                .collect(Collectors.joining("; "));
        if (!missing.isEmpty()) {
            return missing;
        }
        for (Bundle bundle : unresolved) {
            try {
                // Only a start throws the resolver's exception.
                installed.start(bundle);
            } catch (BundleException e) {
                return InstalledBundles.words(e);
            }
        }
        return "the framework does not resolve "
                + unresolved.stream().map(ResolutionFailure::name).collect(Collectors.joining(", "));
    }

    private static String platform(String namespace) {
        return namespace.equals("osgi.native")
                ? ": the bundle has no native code for %s on %s"
                        .formatted(System.getProperty("os.name"), System.getProperty("os.arch"))
                : "";
    }

    private static String name(Bundle bundle) {
        return bundle.getSymbolicName() + " " + bundle.getVersion();
    }
}
