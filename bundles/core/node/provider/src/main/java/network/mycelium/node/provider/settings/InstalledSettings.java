package network.mycelium.node.provider.settings;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Map;
import network.mycelium.node.setting.ComponentDescriptions;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.SettingDescriptions;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

/// The settings that the installed bundles accept.
final class InstalledSettings {
    private static final Logger LOG = System.getLogger(InstalledSettings.class.getName());
    private static final String CORE_LOCATION = "reference:";

    private InstalledSettings() {}

    /// By PID. Works in any state of a bundle, and resolves none.
    static Map<String, Metatype> of(Bundle... bundles) {
        var found = new SettingDescriptions();
        for (Bundle bundle : bundles) {
            try {
                add(bundle, found);
            } catch (RuntimeException e) {
                // Felix throws various exceptions for the entries of a bundle that is being uninstalled or refreshed.
                LOG.log(Level.DEBUG, "{0} changed while its settings were read: {1}", bundle, e);
            }
        }
        return found.byPid();
    }

    private static void add(Bundle bundle, SettingDescriptions found) {
        // The core has metatypes for all its settings, and parsing its DS descriptions would slow every boot.
        boolean isCore = bundle.getLocation().startsWith(CORE_LOCATION);
        String header = isCore ? null : bundle.getHeaders("").get(ComponentDescriptions.HEADER);
        found.addInstalled(bundle.toString(), header, bundle::getEntryPaths, bundle::getEntry);
        ServiceReference<?>[] services = isCore ? null : bundle.getRegisteredServices();
        if (services != null) {
            Arrays.stream(services).forEach(service -> found.addService(service::getProperty));
        }
    }
}
