package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URL;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.node.setting.ComponentDescriptions;
import network.mycelium.node.setting.ManagedServices;
import network.mycelium.node.setting.Metatype;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

/// What settings the bundles in the framework take: by metatype, as DS components, or as managed services.
final class DescribedSettings {
    private static final Logger LOG = System.getLogger(DescribedSettings.class.getName());
    private static final String CORE_LOCATION = "reference:";

    private DescribedSettings() {}

    /// By pid. What cannot be read is told in the log and left out, so that one bundle does not stand before the
    /// settings of all others.
    ///
    /// Works at any state of a bundle, and resolves none.
    static Map<String, Metatype> of(Bundle... bundles) {
        Map<String, Metatype> found = new TreeMap<>();
        for (Bundle bundle : bundles) {
            try {
                read(bundle, found);
            } catch (IllegalStateException e) {
                LOG.log(Level.DEBUG, "{0} was uninstalled meanwhile: {1}", bundle, e.getMessage());
            }
        }
        return found;
    }

    private static void read(Bundle bundle, Map<String, Metatype> found) {
        read(bundle, Metatype.FOLDER, path -> path.endsWith(".xml"), Metatype::read, found);
        // The core describes all that may be set of it, and parsing its DS descriptions would slow every boot.
        if (bundle.getLocation().startsWith(CORE_LOCATION)) {
            return;
        }
        var components = new ComponentDescriptions(bundle.getHeaders("").get(ComponentDescriptions.HEADER));
        for (String directory : components.directories()) {
            read(bundle, directory, components::includes, ComponentDescriptions::read, found);
        }
        managedPids(bundle).forEach(pid -> found.putIfAbsent(pid, Metatype.OPEN));
    }

    private interface Format {
        Map<String, Metatype> read(InputStream in) throws IOException;
    }

    private static void read(
            Bundle bundle, String directory, Predicate<String> which, Format format, Map<String, Metatype> found) {
        var paths = bundle.getEntryPaths(directory);
        for (String path : paths == null ? List.<String>of() : Collections.list(paths)) {
            URL entry = which.test(path) ? bundle.getEntry(path) : null;
            if (entry != null) {
                try (InputStream in = entry.openStream()) {
                    format.read(in).forEach((pid, metatype) -> found.merge(pid, metatype, Metatype::with));
                } catch (IOException e) {
                    LOG.log(Level.WARNING, "%s of %s cannot be read".formatted(path, bundle), e);
                }
            }
        }
    }

    /// The PIDs of its `ManagedService`s and `ManagedServiceFactory`s.
    private static List<String> managedPids(Bundle bundle) {
        ServiceReference<?>[] services = bundle.getRegisteredServices();
        return services == null
                ? List.of()
                : Arrays.stream(services)
                        .flatMap(service -> ManagedServices.pids(service::getProperty).stream())
                        .toList();
    }
}
