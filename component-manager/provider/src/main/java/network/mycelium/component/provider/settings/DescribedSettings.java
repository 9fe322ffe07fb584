package network.mycelium.component.provider.settings;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.jar.JarInputStream;
import java.util.stream.Stream;
import network.mycelium.node.setting.ComponentDescriptions;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.SettingDescriptions;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/// What bundles describe, gathered bundle by bundle, of those in the framework and of those that are only in the cache.
/// What cannot be read is told in the log and left out. One thread at a time.
public final class DescribedSettings {
    private static final Logger LOG = System.getLogger(DescribedSettings.class.getName());

    private final SettingDescriptions described = new SettingDescriptions();

    /// Whether a bundle uses Configuration Admin directly. Its PIDs are known only while it runs.
    private boolean anyManaged;

    /// Adds those of an installed bundle, at any state of it; resolves none.
    public void add(Bundle bundle) {
        try {
            var headers = bundle.getHeaders("");
            noteManaged(headers::get);
            described.addInstalled(
                    bundle.toString(),
                    headers.get(ComponentDescriptions.HEADER),
                    bundle::getEntryPaths,
                    bundle::getEntry);
            ServiceReference<?>[] services = bundle.getRegisteredServices();
            for (ServiceReference<?> service : services == null ? new ServiceReference<?>[0] : services) {
                described.addService(service::getProperty);
            }
        } catch (RuntimeException e) {
            // Felix throws various exceptions for the entries of a bundle that is being uninstalled or refreshed.
            LOG.log(Level.WARNING, "the settings that {0} describes cannot be read: {1}", bundle, e);
        }
    }

    /// Adds those of a bundle by its bytes.
    ///
    /// @param name of the bundle, for messages
    public void add(InputStream bundle, String name) throws IOException {
        try (var jar = new JarInputStream(bundle, false)) {
            if (jar.getManifest() != null) {
                noteManaged(jar.getManifest().getMainAttributes()::getValue);
            }
            described.addJar(name, jar);
        }
    }

    private void noteManaged(UnaryOperator<String> header) {
        anyManaged |= Stream.of(Constants.IMPORT_PACKAGE, Constants.DYNAMICIMPORT_PACKAGE)
                .map(header)
                .anyMatch(imports -> imports != null && imports.contains("org.osgi.service.cm"));
    }

    boolean hasDirectUser() {
        return anyManaged;
    }

    /// By pid.
    Map<String, Metatype> all() {
        return described.byPid();
    }

    /// See [network.mycelium.component.DirectedComponents#qualified].
    ///
    /// @throws IllegalArgumentException if one is unknown, ambiguous or of another type
    public Map<String, String> qualified(Map<String, String> settings) {
        Map<String, Metatype> known = all();
        if (settings.keySet().stream().anyMatch(key -> key.startsWith(SettingKey.FRAMEWORK + "/"))) {
            known.put(SettingKey.FRAMEWORK, Metatype.OPEN);
        }
        if (anyManaged) {
            settings.keySet().stream()
                    .filter(key -> key.contains("/"))
                    .forEach(key -> known.putIfAbsent(SettingKey.parse(key).describedPid(), Metatype.OPEN));
        }
        return SettingKey.qualified(known, settings);
    }
}
