package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Dictionary;
import java.util.Enumeration;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.felix.cm.PersistenceManager;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationPlugin;

/// Persists what programs set through Configuration Admin, and nothing else. A key that a settings file sets belongs
/// to that file: its value wins and is never copied here. Directed settings do not reach Configuration Admin's
/// dictionaries at all. Thread-safe.
public final class ConfigurationStore implements PersistenceManager, ConfigurationPlugin {
    private static final Set<String> IDENTITY = Set.of(
            Constants.SERVICE_PID, ConfigurationAdmin.SERVICE_FACTORYPID, ConfigurationAdmin.SERVICE_BUNDLELOCATION);
    /// Felix's change count.
    private static final String REVISION = ":org.apache.felix.configadmin.revision:";
    /// Felix marks a configuration with it that has never been updated.
    private static final String NEW = "_felix_.cm.newConfiguration";
    /// The component manager marks a configuration with it that exists for directed settings.
    private static final String DIRECTED = ".mycelium.directed";

    private final ConfigurationFiles files;
    /// The content of the files, by pid. Changed under this object's lock.
    private final Map<String, Dictionary<String, Object>> stored;
    /// The values of the settings files, by pid.
    private final Map<String, Map<String, Object>> fromSettings = new ConcurrentHashMap<>();

    ConfigurationStore(Path directory) throws IOException {
        this.files = new ConfigurationFiles(directory);
        this.stored = new ConcurrentHashMap<>(files.readAll());
    }

    /// Puts the values of a settings file into a configuration, in place of the file's earlier ones.
    void applyFile(Configuration configuration, Map<String, Object> values) throws IOException {
        Map<String, Object> next = withoutFile(configuration.getPid(), map(configuration.getProperties()));
        values.keySet().forEach(next::remove);
        next.putAll(values);
        fromSettings.put(configuration.getPid(), values);
        configuration.update(new Hashtable<>(next));
    }

    /// Takes the values of a settings file out of a configuration, which is deleted if nothing else is in it.
    void removeFile(Configuration configuration) throws IOException {
        Map<String, Object> rest = withoutFile(configuration.getPid(), map(configuration.getProperties()));
        fromSettings.remove(configuration.getPid());
        updateOrDelete(configuration, rest);
    }

    /// Removes keys that programs have set. The configuration is deleted if nothing else is in it.
    void removeKeys(Configuration configuration, Collection<String> keys) throws IOException {
        Map<String, Object> rest = map(configuration.getProperties());
        keys.forEach(rest::remove);
        updateOrDelete(configuration, rest);
    }

    private static void updateOrDelete(Configuration configuration, Map<String, Object> properties) throws IOException {
        if (values(properties).isEmpty()) {
            configuration.delete();
        } else {
            configuration.update(new Hashtable<>(properties));
        }
    }

    /// What programs have set, by pid, with lists in place of arrays.
    Map<String, Map<String, Object>> all() {
        Map<String, Map<String, Object>> all = new TreeMap<>();
        stored.forEach((pid, properties) -> all.put(pid, copy(listed(values(map(properties))))));
        return all;
    }

    /// A program may have replaced the dictionary: the settings file still wins, as it would after a restart.
    @Override
    public void modifyConfiguration(ServiceReference<?> target, Dictionary<String, Object> properties) {
        fromSettings
                .getOrDefault(String.valueOf(properties.get(Constants.SERVICE_PID)), Map.of())
                .forEach(properties::put);
    }

    @Override
    public boolean exists(String pid) {
        return stored.containsKey(pid);
    }

    @Override
    public Dictionary<String, Object> load(String pid) throws IOException {
        Dictionary<String, Object> properties = stored.get(pid);
        if (properties == null) {
            throw new IOException("No configuration " + pid + " is stored.");
        }
        return new Hashtable<>(map(properties));
    }

    @Override
    public Enumeration<Dictionary<String, Object>> getDictionaries() {
        return Collections.enumeration(List.copyOf(stored.values()));
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked"})
    public synchronized void store(String pid, Dictionary properties) throws IOException {
        Map<String, Object> given = map(properties);
        // Without a pid it is Felix's table of dynamic bindings, whose bundle locations do not outlive an update.
        if (!given.containsKey(Constants.SERVICE_PID) || given.containsKey(NEW)) {
            return;
        }
        Map<String, Object> own = withoutFile(pid, given);
        boolean isManaged = fromSettings.containsKey(pid) || given.containsKey(DIRECTED);
        if (isManaged && values(own).isEmpty()) {
            delete(pid);
        } else if (!isManaged || !isStored(pid, own)) {
            Dictionary<String, Object> next = new Hashtable<>(own);
            files.write(pid, next);
            stored.put(pid, next);
        }
    }

    /// Settings files are applied at every boot, which must work on a full disk too.
    private boolean isStored(String pid, Map<String, Object> properties) {
        Map<String, Object> before = values(map(stored.get(pid)));
        Map<String, Object> now = values(properties);
        return before.size() == now.size()
                && now.keySet().stream().allMatch(key -> Objects.deepEquals(before.get(key), now.get(key)));
    }

    @Override
    public synchronized void delete(String pid) throws IOException {
        if (stored.containsKey(pid)) {
            files.delete(pid);
            stored.remove(pid);
        }
    }

    private Map<String, Object> withoutFile(String pid, Map<String, Object> properties) {
        Map<String, Object> rest = copy(properties);
        fromSettings.getOrDefault(pid, Map.of()).keySet().forEach(rest::remove);
        rest.remove(DIRECTED);
        return rest;
    }

    /// Without what Configuration Admin adds.
    private static Map<String, Object> values(Map<String, Object> properties) {
        Map<String, Object> values = copy(properties);
        IDENTITY.forEach(values::remove);
        values.remove(REVISION);
        return values;
    }

    /// The keys of a configuration are case-insensitive.
    private static Map<String, Object> copy(Map<String, Object> properties) {
        Map<String, Object> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        copy.putAll(properties);
        return copy;
    }

    /// @param properties null for none
    private static Map<String, Object> map(Dictionary<String, Object> properties) {
        Map<String, Object> map = copy(Map.of());
        if (properties != null) {
            Collections.list(properties.keys()).forEach(key -> map.put(key, properties.get(key)));
        }
        return map;
    }

    /// With lists in place of arrays, so that values can be compared and shown.
    static Map<String, Object> listed(Map<String, Object> values) {
        Map<String, Object> listed = new LinkedHashMap<>(values);
        listed.replaceAll((key, value) -> asList(value));
        return listed;
    }

    private static Object asList(Object value) {
        return value.getClass().isArray()
                ? IntStream.range(0, Array.getLength(value))
                        .mapToObj(i -> Array.get(value, i))
                        .toList()
                : value;
    }
}
