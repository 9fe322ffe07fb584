package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.Dictionary;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.FrameworkListener;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.SynchronousConfigurationListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;

/// Hands the settings of [#PID] to the launcher, which makes them framework and system properties. It listens
/// synchronously, so a directive's properties are set before its bundles start. Thread-safe.
@Component(
        service = {SynchronousConfigurationListener.class, UnusableSettings.class},
        immediate = true)
public final class FrameworkSettings implements SynchronousConfigurationListener, UnusableSettings, FrameworkListener {
    static final String PID = "network.mycelium.framework";
    private static final Logger LOG = System.getLogger(FrameworkSettings.class.getName());

    private final BundleContext context;
    private final ConfigurationAdmin configurations;
    private final Settings settings;
    /// Null with the launcher of an earlier release, which a core update does not replace.
    private final UnaryOperator<Map<String, String>> launcher;

    private volatile Map<String, String> problems = Map.of();
    /// Guarded by this.
    private Map<String, String> applied = Map.of();

    @Activate
    public FrameworkSettings(
            BundleContext context,
            @Reference ConfigurationAdmin configurations,
            @Reference Settings settings,
            @Reference(target = "(mycelium.framework=properties)", cardinality = ReferenceCardinality.OPTIONAL)
                    UnaryOperator<Map<String, String>> launcher) {
        this.context = context;
        this.configurations = configurations;
        this.settings = settings;
        this.launcher = launcher;
        context.addFrameworkListener(this);
        apply();
    }

    @Deactivate
    void deactivate() {
        context.removeFrameworkListener(this);
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (event.getPid().equals(PID)) {
            apply();
        }
    }

    /// Only now are the settings of all directives known.
    @Override
    public void frameworkEvent(FrameworkEvent event) {
        if (event.getType() == FrameworkEvent.STARTED) {
            apply();
        }
    }

    @Override
    public Map<String, String> unusable() {
        return problems;
    }

    private synchronized void apply() {
        Map<String, String> wanted;
        try {
            wanted = read();
        } catch (IOException | InvalidSyntaxException | IllegalStateException e) {
            LOG.log(Level.ERROR, "the settings of " + PID + " cannot be read", e);
            return;
        }
        Map<String, String> found = new TreeMap<>();
        if (launcher != null) {
            launcher.apply(wanted).forEach((key, why) -> found.put(PID + "/" + key, why));
        } else {
            wanted.keySet().forEach(key -> found.put(PID + "/" + key, "it requires a newer distribution on this host"));
        }
        found.forEach((key, why) -> {
            if (!why.equals(problems.get(key))) {
                LOG.log(Level.WARNING, "{0} is not in effect: {1}", key, why);
            }
        });
        problems = Collections.unmodifiableMap(found);
        if (!wanted.equals(applied)) {
            applied = wanted;
            settings.substituteAgain();
        }
    }

    private Map<String, String> read() throws IOException, InvalidSyntaxException {
        Configuration[] found = configurations.listConfigurations("(service.pid=" + PID + ")");
        Dictionary<String, Object> properties = found == null ? null : found[0].getProcessedProperties(null);
        Map<String, String> all = new TreeMap<>();
        if (properties != null) {
            Collections.list(properties.keys()).stream()
                    // A leading dot marks a private property.
                    .filter(key -> !Metatype.isReserved(key) && !key.startsWith("."))
                    .forEach(key -> all.put(key, String.valueOf(properties.get(key))));
        }
        return all;
    }
}
