package network.mycelium.component.provider.settings;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationPlugin;
import org.osgi.service.cm.SynchronousConfigurationListener;

/// Merges directed settings below the local ones of Configuration Admin when they are delivered to a component (OSGi
/// Compendium 104.9). The component sees both, and only the local ones are stored. A PID without local settings gets a
/// configuration that contains only a marker.
///
/// Thread-safe.
final class Layers implements ConfigurationPlugin, SynchronousConfigurationListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(Layers.class.getName());

    /// Stands in configurations that are there for directed settings only.
    private static final String MARK = ".mycelium.directed";

    /// After the defaults of a Karaf feature are taken out, and before they are filled in again.
    private static final int RANKING = 100;

    private final ConfigurationAdmin configurations;
    private final ServiceRegistration<?> registration;
    private final Object lock = new Object();
    /// By pid; replaced under the lock.
    private volatile Map<String, Map<String, Object>> directed = Map.of();

    Layers(BundleContext context, ConfigurationAdmin configurations) {
        this.configurations = configurations;
        this.registration = context.registerService(
                new String[] {ConfigurationPlugin.class.getName(), SynchronousConfigurationListener.class.getName()},
                this,
                new Hashtable<>(Map.of(ConfigurationPlugin.CM_RANKING, RANKING)));
    }

    /// What is directed from now on, in place of what was before.
    ///
    /// @param all values of the types that Configuration Admin takes, by pid and key
    void hold(Map<String, Map<String, Object>> all) {
        synchronized (lock) {
            Map<String, Map<String, Object>> before = directed;
            Map<String, Map<String, Object>> next = new HashMap<>(all);
            next.values().removeIf(Map::isEmpty);
            directed = next;
            var pids = new TreeSet<>(before.keySet());
            pids.addAll(next.keySet());
            pids.stream()
                    .filter(pid -> !isSame(before.getOrDefault(pid, Map.of()), next.getOrDefault(pid, Map.of())))
                    .forEach(this::tell);
        }
    }

    private static boolean isSame(Map<String, Object> one, Map<String, Object> other) {
        return one.keySet().equals(other.keySet())
                && one.entrySet().stream().allMatch(e -> Objects.deepEquals(e.getValue(), other.get(e.getKey())));
    }

    /// The keys of a configuration are alike whatever their case, as this dictionary has it.
    @Override
    public void modifyConfiguration(ServiceReference<?> reference, Dictionary<String, Object> properties) {
        properties.remove(MARK);
        directed.getOrDefault(String.valueOf(properties.get(Constants.SERVICE_PID)), Map.of())
                .forEach((key, value) -> {
                    if (properties.get(key) == null) {
                        properties.put(key, value);
                    }
                });
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (event.getType() == ConfigurationEvent.CM_DELETED) {
            synchronized (lock) {
                if (directed.containsKey(event.getPid())) {
                    tell(event.getPid());
                }
            }
        }
    }

    /// Delivers the configuration of a PID again.
    private void tell(String pid) {
        try {
            Configuration there = find(pid);
            if (there == null) {
                make(pid).update(new Hashtable<>(Map.of(MARK, true)));
            } else if (directed.containsKey(pid) || !isMarked(there.getProperties())) {
                there.update(there.getProperties());
            } else {
                there.delete();
            }
        } catch (IOException | IllegalArgumentException | IllegalStateException | InvalidSyntaxException e) {
            LOG.log(Level.ERROR, "the directed configuration of " + pid + " is not in effect here", e);
        }
    }

    /// Whether it has the mark and nothing that a program has added.
    private static boolean isMarked(Dictionary<String, Object> properties) {
        return properties.get(MARK) != null
                && Collections.list(properties.keys()).stream()
                        .allMatch(key -> key.equals(MARK)
                                || key.equals(Constants.SERVICE_PID)
                                || key.equals(ConfigurationAdmin.SERVICE_FACTORYPID));
    }

    private Configuration find(String pid) throws IOException, InvalidSyntaxException {
        Configuration[] found = configurations.listConfigurations("(service.pid=" + pid + ")");
        return found == null ? null : found[0];
    }

    /// For the bundle that describes it, wherever that is.
    private Configuration make(String pid) throws IOException {
        int tilde = pid.indexOf('~');
        return tilde > 0
                ? configurations.getFactoryConfiguration(pid.substring(0, tilde), pid.substring(tilde + 1), "?")
                : configurations.getConfiguration(pid, "?");
    }

    @Override
    public void close() {
        registration.unregister();
    }
}
