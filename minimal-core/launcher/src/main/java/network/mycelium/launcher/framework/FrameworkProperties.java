package network.mycelium.launcher.framework;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import network.mycelium.files.AtomicFiles;
import network.mycelium.launcher.log.NodeLog;
import org.osgi.framework.Bundle;
import org.osgi.framework.launch.Framework;

/// Applies the settings of `network.mycelium.framework`, which the node bundle hands over through a service. Most
/// become system properties at once; `BundleContext.getProperty` returns those too. All are stored, because Felix
/// reads its own before any bundle runs. Thread-safe.
final class FrameworkProperties implements UnaryOperator<Map<String, String>> {
    static final String FILE = "state/framework.properties";

    /// What Java and its options have set, which a setting cannot change.
    private static final Set<String> OF_THE_JVM = System.getProperties().stringPropertyNames();
    /// The system properties that a setting or a default has set. They outlive a restart within the process.
    private static final Set<String> EXPORTED = new HashSet<>();

    private final Path file;
    private final Map<String, String> defaults;
    private final Set<String> ofTheNode;
    private final Map<String, String> atBoot;

    // Guarded by this.
    private Map<String, String> stored;
    private Framework framework;

    /// Applies the stored settings.
    ///
    /// @param configuration the node's own framework properties, to which they are added
    FrameworkProperties(Path home, Map<String, String> configuration) {
        this.file = home.resolve(FILE);
        this.defaults = new KarafLayout(home).properties();
        this.ofTheNode = Set.copyOf(configuration.keySet());
        this.stored = accepted(read(file), new HashMap<>());
        this.atBoot = stored;
        stored.forEach((key, value) -> {
            if (FrameworkPropertyRules.isList(key)) {
                configuration.merge(key, value, (own, more) -> own + "," + more);
            } else if (FrameworkPropertyRules.needsRestart(key)) {
                configuration.put(key, value);
            }
        });
        export(stored);
    }

    /// @param initialised the framework that was created with the configuration
    synchronized void offer(Framework initialised) {
        framework = initialised;
        framework
                .getBundleContext()
                .registerService(
                        UnaryOperator.class, this, new Hashtable<>(Map.of("mycelium.framework", "properties")));
    }

    /// @param wanted all settings
    /// @return why some are not in effect, by key
    @Override
    public synchronized Map<String, String> apply(Map<String, String> wanted) {
        Map<String, String> problems = new TreeMap<>();
        Map<String, String> next = accepted(wanted, problems);
        if (framework.getState() != Bundle.ACTIVE) {
            // While the node boots or stops, the settings of directives are missing and not removed.
            stored.forEach(next::putIfAbsent);
        }
        export(next);
        String pending = "it takes effect after `node restart`";
        try {
            store(next);
        } catch (IOException e) {
            pending = "it cannot be stored in %s: %s".formatted(file, e);
            NodeLog.launcher().log(Level.ERROR, "framework properties cannot be stored in {0}: {1}", file, e);
        }
        Set<String> keys = new HashSet<>(next.keySet());
        keys.addAll(atBoot.keySet());
        for (String key : keys) {
            if (FrameworkPropertyRules.needsRestart(key) && !Objects.equals(next.get(key), atBoot.get(key))) {
                problems.putIfAbsent(key, pending);
            }
        }
        return problems;
    }

    private Map<String, String> accepted(Map<String, String> wanted, Map<String, String> problems) {
        Map<String, String> accepted = new HashMap<>();
        for (var setting : wanted.entrySet()) {
            Optional<String> refusal = refusal(setting.getKey(), setting.getValue());
            if (refusal.isPresent()) {
                problems.put(setting.getKey(), refusal.get());
            } else {
                accepted.put(setting.getKey(), setting.getValue());
            }
        }
        return accepted;
    }

    private Optional<String> refusal(String key, String value) {
        if (FrameworkPropertyRules.isReserved(key)
                || (ofTheNode.contains(key) && !FrameworkPropertyRules.isList(key))) {
            return Optional.of("the node depends on this property; remove the setting");
        }
        if (OF_THE_JVM.contains(key) && !FrameworkPropertyRules.needsRestart(key)) {
            return Optional.of("Java or a JVM option sets it on this host; change it in $MYCELIUM_JAVA_OPTIONS");
        }
        return FrameworkPropertyRules.invalid(key, value);
    }

    private void export(Map<String, String> settings) {
        Map<String, String> next = new HashMap<>(defaults);
        for (var setting : settings.entrySet()) {
            if (!FrameworkPropertyRules.needsRestart(setting.getKey())) {
                next.put(setting.getKey(), setting.getValue());
            }
        }
        next.keySet().removeAll(OF_THE_JVM);
        synchronized (EXPORTED) {
            EXPORTED.removeAll(next.keySet());
            for (String key : List.copyOf(EXPORTED)) {
                System.clearProperty(key);
            }
            System.getProperties().putAll(next);
            EXPORTED.clear();
            EXPORTED.addAll(next.keySet());
        }
    }

    private void store(Map<String, String> next) throws IOException {
        if (next.equals(stored)) {
            return;
        }
        if (next.isEmpty()) {
            AtomicFiles.delete(file);
        } else {
            var properties = new Properties();
            properties.putAll(next);
            var bytes = new ByteArrayOutputStream();
            properties.store(bytes, "Written by the node. Use `node config network.mycelium.framework`.");
            AtomicFiles.writePrivate(file, bytes.toByteArray());
        }
        stored = next;
    }

    private static Map<String, String> read(Path file) {
        Map<String, String> all = new HashMap<>();
        if (Files.exists(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                var properties = new Properties();
                properties.load(in);
                properties.forEach((key, value) -> all.put((String) key, (String) value));
            } catch (IOException | IllegalArgumentException e) {
                NodeLog.launcher()
                        .log(Level.ERROR, "{0} is ignored, and written again from the settings: {1}", file, e);
            }
        }
        return all;
    }
}
