package network.mycelium.component.provider.settings;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.stream.Stream;
import network.mycelium.node.setting.ComponentDescriptions;
import network.mycelium.node.setting.ManagedServices;
import network.mycelium.node.setting.Metatype;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/// What bundles describe, gathered bundle by bundle, of those in the framework and of those that are only in the cache.
/// What cannot be read is told in the log and left out. One thread at a time.
public final class DescribedSettings {
    private static final Logger LOG = System.getLogger(DescribedSettings.class.getName());

    private final Map<String, Metatype> described = new TreeMap<>();

    /// Whether a bundle uses Configuration Admin directly. Its PIDs are known only while it runs.
    private boolean anyManaged;

    /// Adds those of an installed bundle, at any state of it; resolves none.
    public void add(Bundle bundle) {
        try {
            var headers = bundle.getHeaders("");
            var components = new ComponentDescriptions(headers.get(ComponentDescriptions.HEADER));
            noteManaged(headers::get);
            Set<String> directories = new TreeSet<>(components.directories());
            directories.add(Metatype.FOLDER);
            for (String directory : directories) {
                var paths = bundle.getEntryPaths(directory);
                for (String path : paths == null ? List.<String>of() : Collections.list(paths)) {
                    URL entry = isMetatype(path) || components.includes(path) ? bundle.getEntry(path) : null;
                    if (entry != null) {
                        try (InputStream in = entry.openStream()) {
                            read(in, path, bundle.toString());
                        }
                    }
                }
            }
            ServiceReference<?>[] services = bundle.getRegisteredServices();
            for (ServiceReference<?> service : services == null ? new ServiceReference<?>[0] : services) {
                ManagedServices.pids(service::getProperty).forEach(pid -> described.putIfAbsent(pid, Metatype.OPEN));
            }
        } catch (IOException | IllegalStateException e) {
            LOG.log(Level.WARNING, "the settings that {0} describes cannot be read: {1}", bundle, e);
        }
    }

    /// Adds those of a bundle by its bytes.
    ///
    /// @param name of the bundle, for messages
    public void add(InputStream bundle, String name) throws IOException {
        try (var jar = new JarInputStream(bundle, false)) {
            Attributes headers = jar.getManifest() == null
                    ? new Attributes()
                    : jar.getManifest().getMainAttributes();
            var components = new ComponentDescriptions(headers.getValue(ComponentDescriptions.HEADER));
            noteManaged(headers::getValue);
            for (JarEntry entry; (entry = jar.getNextJarEntry()) != null; ) {
                if (isMetatype(entry.getName()) || components.includes(entry.getName())) {
                    read(jar, entry.getName(), name);
                }
            }
        }
    }

    private void noteManaged(UnaryOperator<String> header) {
        anyManaged |= Stream.of(Constants.IMPORT_PACKAGE, Constants.DYNAMICIMPORT_PACKAGE)
                .map(header)
                .anyMatch(imports -> imports != null && imports.contains("org.osgi.service.cm"));
    }

    private static boolean isMetatype(String path) {
        return path.startsWith(Metatype.FOLDER + "/") && path.endsWith(".xml");
    }

    private void read(InputStream in, String path, String bundle) {
        try {
            (isMetatype(path) ? Metatype.read(in) : ComponentDescriptions.read(in))
                    .forEach((pid, metatype) -> described.merge(pid, metatype, Metatype::with));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} of {1} cannot be read: {2}", path, bundle, e.getMessage());
        }
    }

    /// By pid.
    Map<String, Metatype> all() {
        return described;
    }

    /// See [network.mycelium.component.DirectedComponents#qualified].
    ///
    /// @throws IllegalArgumentException if one is unknown, ambiguous or of another type
    public Map<String, String> qualified(Map<String, String> settings) {
        Map<String, Metatype> known = new TreeMap<>(described);
        if (anyManaged) {
            settings.keySet().stream()
                    .filter(key -> key.contains("/"))
                    .forEach(key -> known.putIfAbsent(SettingKey.parse(key).describedPid(), Metatype.OPEN));
        }
        return SettingKey.qualified(known, settings);
    }
}
