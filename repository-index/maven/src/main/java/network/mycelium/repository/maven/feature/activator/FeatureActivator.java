package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.cm.ConfigurationPlugin;

/// Supplies a feature's configuration while the feature runs. The values are defaults: they fill in what neither the
/// operator nor a directive sets, and are never stored.
///
/// This one class file is copied into each feature's bundle, so it uses only the JDK and OSGi and has no nested class.
public final class FeatureActivator implements BundleActivator, ConfigurationPlugin, ConfigurationListener {
    public static final String FILE = "OSGI-INF/feature.properties";

    /// Marks a configuration that exists only so that the defaults are delivered.
    private static final String MARK = ".mycelium.feature";

    /// After the plugin that fills in the settings of directives.
    private static final int RANKING = 500;

    private static final Set<String> AUTOMATIC = Set.of(Constants.SERVICE_PID, ConfigurationAdmin.SERVICE_FACTORYPID);

    private final Map<String, Map<String, String>> defaults = new HashMap<>();
    private ConfigurationAdmin admin;
    private ServiceRegistration<?> registration;

    @Override
    public synchronized void start(BundleContext context) throws IOException, InvalidSyntaxException {
        var properties = new Properties();
        try (var in = new InputStreamReader(context.getBundle().getEntry(FILE).openStream(), StandardCharsets.UTF_8)) {
            properties.load(in);
        }
        for (String name : properties.stringPropertyNames()) {
            String[] parts = name.split("/", 2);
            Map<String, String> values = defaults.computeIfAbsent(parts[0], _ -> new HashMap<>());
            if (!parts[1].isEmpty()) {
                values.put(parts[1], properties.getProperty(name));
            }
        }
        ServiceReference<ConfigurationAdmin> reference = context.getServiceReference(ConfigurationAdmin.class);
        if (reference == null) {
            throw new IllegalStateException("The feature has a configuration, but Configuration Admin is not running.");
        }
        admin = context.getService(reference);
        registration = context.registerService(
                new String[] {ConfigurationPlugin.class.getName(), ConfigurationListener.class.getName()},
                this,
                new Hashtable<>(Map.of(ConfigurationPlugin.CM_RANKING, RANKING)));
        for (String pid : defaults.keySet()) {
            deliver(pid);
        }
    }

    private void deliver(String pid) throws IOException, InvalidSyntaxException {
        Configuration existing = find(pid);
        if (existing != null) {
            existing.update(existing.getProperties());
            return;
        }
        String[] factory = pid.split("~", 2);
        Configuration created = factory.length == 2
                ? admin.getFactoryConfiguration(factory[0], factory[1], "?")
                : admin.getConfiguration(pid, "?");
        created.update(new Hashtable<>(Map.of(MARK, true)));
    }

    private Configuration find(String pid) throws IOException, InvalidSyntaxException {
        Configuration[] found = admin.listConfigurations("(service.pid=" + pid + ")");
        return found == null ? null : found[0];
    }

    @Override
    public void modifyConfiguration(ServiceReference<?> target, Dictionary<String, Object> properties) {
        properties.remove(MARK);
        defaults.getOrDefault(String.valueOf(properties.get(Constants.SERVICE_PID)), Map.of())
                .forEach((key, value) -> {
                    if (properties.get(key) == null) {
                        properties.put(key, value);
                    }
                });
    }

    /// When the operator's or a directive's configuration is deleted, the defaults apply again.
    @Override
    public synchronized void configurationEvent(ConfigurationEvent event) {
        if (registration != null
                && event.getType() == ConfigurationEvent.CM_DELETED
                && defaults.containsKey(event.getPid())) {
            try {
                deliver(event.getPid());
            } catch (IOException | InvalidSyntaxException | IllegalStateException e) {
                System.getLogger(FeatureActivator.class.getName())
                        .log(Level.ERROR, "the feature's configuration of " + event.getPid() + " is not in effect", e);
            }
        }
    }

    @Override
    public synchronized void stop(BundleContext context) throws IOException, InvalidSyntaxException {
        registration.unregister();
        registration = null;
        for (String pid : defaults.keySet()) {
            Configuration existing = find(pid);
            if (existing != null) {
                Dictionary<String, Object> properties = existing.getProperties();
                if (properties.remove(MARK) != null && AUTOMATIC.containsAll(Collections.list(properties.keys()))) {
                    existing.delete();
                } else {
                    existing.update(properties);
                }
            }
        }
    }
}
