package network.mycelium.launcher.log;

import java.util.Hashtable;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.wiring.BundleRevision;

/// Which component a logger is of: that of the bundle whose symbolic name its own begins with. A bundle of the core is
/// called by the rest of its name, such as `libp2p`. What is in no bundle, such as the launcher, is of none.
public final class LogComponents implements UnaryOperator<String> {
    private static final String OURS = "network.mycelium.";
    private static final String COMPONENT = "mycelium.component";

    private final Framework framework;

    private LogComponents(Framework framework) {
        this.framework = framework;
    }

    /// From now on the log knows, and so do bundles, by a service.
    public static void offer(Framework framework) {
        var components = new LogComponents(framework);
        framework
                .getBundleContext()
                .registerService(
                        UnaryOperator.class, components, new Hashtable<>(Map.of("mycelium.log", "components")));
        NodeLog.components(components);
    }

    @Override
    public String apply(String logger) {
        Bundle nearest = null;
        String name = "";
        for (Bundle bundle : bundles()) {
            String other = String.valueOf(bundle.getSymbolicName());
            if (other.length() > name.length() && (logger + ".").startsWith(other + ".")) {
                nearest = bundle;
                name = other;
            }
        }
        return nearest == null ? "" : component(nearest, name);
    }

    /// None when the framework has stopped, which may be at any moment.
    private Bundle[] bundles() {
        BundleContext context = framework.getBundleContext();
        try {
            return context == null ? new Bundle[0] : context.getBundles();
        } catch (IllegalStateException e) {
            return new Bundle[0];
        }
    }

    private static String component(Bundle bundle, String name) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        String other = name.startsWith(OURS) ? name.substring(OURS.length()) : name;
        return revision == null
                ? other
                : revision.getDeclaredCapabilities(COMPONENT).stream()
                        .map(capability ->
                                String.valueOf(capability.getAttributes().get(COMPONENT)))
                        .findFirst()
                        .orElse(other);
    }
}
