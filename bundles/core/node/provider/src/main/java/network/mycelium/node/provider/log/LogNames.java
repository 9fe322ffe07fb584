package network.mycelium.node.provider.log;

import static org.osgi.framework.wiring.BundleWiring.LISTRESOURCES_LOCAL;
import static org.osgi.framework.wiring.BundleWiring.LISTRESOURCES_RECURSE;

import java.util.Collection;
import java.util.Collections;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.logging.LogManager;
import network.mycelium.node.command.UsageException;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.wiring.BundleWiring;

/// What people call loggers: by a component or a bundle of the core (`libp2p`), by a package or a class, or all of them
/// `root`.
record LogNames(BundleContext context, UnaryOperator<String> components) {
    static final String ALL = "root";

    /// All components and bundles that have loggers.
    Collection<String> known() {
        Collection<String> known = new TreeSet<>();
        for (String logger : loggers()) {
            known.add(components.apply(logger));
        }
        known.remove("");
        return known;
    }

    private static Collection<String> loggers() {
        return Collections.list(LogManager.getLogManager().getLoggerNames());
    }

    /// The logger above all that are meant; empty for all.
    ///
    /// @throws UsageException if nothing is called so
    String logger(String name) {
        if (name.equals(ALL)) {
            return "";
        }
        String path = name.replace('.', '/');
        boolean exists = false;
        for (Bundle bundle : context.getBundles()) {
            String symbolic = String.valueOf(bundle.getSymbolicName());
            if (components.apply(symbolic).equals(name)) {
                return symbolic;
            }
            exists = exists || contains(bundle, path);
        }
        if (!exists && loggers().stream().noneMatch(logger -> (logger + ".").startsWith(name + "."))) {
            throw new UsageException(
                    "Nothing that logs here is called %s. It takes a component or bundle (%s), a package such as network.mycelium.libp2p, or %s for all."
                            .formatted(name, String.join(", ", known()), ALL));
        }
        return name;
    }

    /// Asks the wiring, because the bundle's entries omit the classes of embedded jars.
    private static boolean contains(Bundle bundle, String path) {
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        if (wiring == null) {
            return false;
        }
        try {
            Collection<String> classes =
                    wiring.listResources(path, "*.class", LISTRESOURCES_LOCAL | LISTRESOURCES_RECURSE);
            return (classes != null && !classes.isEmpty()) || bundle.getResource(path + ".class") != null;
        } catch (RuntimeException uninstalled) {
            // Felix throws various exceptions for the entries of a bundle that is being uninstalled or refreshed.
            return false;
        }
    }
}
