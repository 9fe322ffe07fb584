package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.cm.ConfigurationPlugin;

/// Supplies one `<config>` of a feature while its bundle runs. The values are defaults: they fill in what neither the
/// operator nor a directive sets. They are stored with a mark, because some bundles read Configuration Admin without
/// its plugins.
///
/// The classes of this package are copied into generated bundles, so they use only the JDK, OSGi and each other, and
/// have no nested class. Bundles for the same PID find each other by their services.
public final class ConfigActivator implements BundleActivator, ConfigurationListener {
    public static final String PID_HEADER = "Karaf-Config";
    /// `override`, `append` or absent.
    public static final String MODE_HEADER = "Karaf-Config-Mode";

    /// Lists the stored defaults as `HASH:KEY`. A value with another hash is no longer a default.
    private static final String MARK = ".mycelium.feature";
    /// With this mark alone, the component manager deletes a configuration when no directive needs it.
    private static final String DIRECTED = ".mycelium.directed";

    private static final String PID = "karaf.config.pid";
    private static final String VALUES = "karaf.config.values";
    private static final String PRIORITY = "karaf.config.priority";
    private static final String FEATURES = "karaf.config.features";
    /// A property, because a reference has no bundle once its service is unregistered.
    private static final String BUNDLE = "karaf.config.bundle";

    private static final int OVERRIDE = 2000;
    private static final int NORMAL = 1000;

    /// The plugin that fills in the settings of directives runs between these two.
    private static final int REMOVE_RANKING = 0;
    private static final int FILL_RANKING = 500;

    private static final Set<String> AUTOMATIC = Set.of(Constants.SERVICE_PID, ConfigurationAdmin.SERVICE_FACTORYPID);

    private BundleContext context;
    private ConfigurationAdmin admin;
    private String pid;
    private volatile ServiceRegistration<?> supplier;

    @Override
    public void start(BundleContext bundleContext) throws IOException, InvalidSyntaxException {
        context = bundleContext;
        pid = context.getBundle().getHeaders("").get(PID_HEADER);
        ServiceReference<ConfigurationAdmin> reference = context.getServiceReference(ConfigurationAdmin.class);
        if (reference == null) {
            throw new IllegalStateException("The feature has a configuration, but Configuration Admin is not running.");
        }
        admin = context.getService(reference);
        Map<String, Object> values = ConfigValues.read(context);
        List<String> features = features();
        boolean isChanged;
        synchronized (lock()) {
            plugin(REMOVE_RANKING, this::removeDefaults);
            plugin(FILL_RANKING, this::complete);
            supplier = context.registerService(
                    ConfigurationListener.class,
                    this,
                    new Hashtable<>(Map.of(
                            PID,
                            pid,
                            VALUES,
                            values,
                            PRIORITY,
                            priority(features),
                            FEATURES,
                            features,
                            BUNDLE,
                            context.getBundle().getSymbolicName())));
            warnOfConflicts();
            isChanged = update();
        }
        if (isChanged) {
            KarafHome.awaitDelivery(context);
        }
    }

    private void plugin(int ranking, Consumer<Dictionary<String, Object>> change) {
        context.registerService(
                ConfigurationPlugin.class,
                (target, properties) -> {
                    if (pid.equals(properties.get(Constants.SERVICE_PID))) {
                        change.accept(properties);
                    }
                },
                new Hashtable<>(Map.of(ConfigurationPlugin.CM_RANKING, ranking)));
    }

    /// A feature outranks those that are nested in it.
    private int priority(List<String> features) {
        String mode = context.getBundle().getHeaders("").get(MODE_HEADER);
        return ("override".equals(mode) ? OVERRIDE : "append".equals(mode) ? 0 : NORMAL) + features.size();
    }

    /// The name of this bundle's feature, then those of the features that are nested in it.
    private List<String> features() {
        return context.getBundle().adapt(BundleWiring.class).getProvidedWires("osgi.identity").stream()
                .map(wire -> List.copyOf(withNested(wire.getRequirerWiring(), new LinkedHashSet<>())))
                .max(Comparator.<List<String>>comparingInt(List::size).thenComparing(List::getFirst))
                .orElse(List.of(""));
    }

    private static Set<String> withNested(BundleWiring feature, Set<String> names) {
        if (names.add(feature.getRevision().getSymbolicName().replaceFirst("^karaf\\.feature\\.", ""))) {
            feature.getRequiredWires("karaf.feature").forEach(wire -> withNested(wire.getProviderWiring(), names));
        }
        return names;
    }

    private static List<?> features(ServiceReference<?> one) {
        return (List<?>) one.getProperty(FEATURES);
    }

    /// A feature is meant to override those that are nested in it, but no others.
    private void warnOfConflicts() {
        Map<String, ServiceReference<?>> winners = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (ServiceReference<?> one : suppliers()) {
            ((Map<?, ?>) one.getProperty(VALUES)).forEach((key, value) -> {
                ServiceReference<?> winner = winners.computeIfAbsent((String) key, _ -> one);
                Object other = features(one).getFirst();
                if (!features(winner).contains(other)
                        && !Objects.deepEquals(value, ((Map<?, ?>) winner.getProperty(VALUES)).get(key))) {
                    System.getLogger(ConfigActivator.class.getName())
                            .log(
                                    Level.WARNING,
                                    "the features {0} and {1} both set {2} of {3}; the value of {0} applies",
                                    features(winner).getFirst(),
                                    other,
                                    key,
                                    pid);
                }
            });
        }
    }

    /// In an order that does not depend on when they started, so that all nodes agree.
    private List<ServiceReference<ConfigurationListener>> suppliers() {
        try {
            return context.getServiceReferences(ConfigurationListener.class, "(%s=%s)".formatted(PID, pid)).stream()
                    .sorted(Comparator.comparingInt((ServiceReference<?> one) -> -(Integer) one.getProperty(PRIORITY))
                            .thenComparing(one -> (String) features(one).getFirst())
                            .thenComparing(one -> (String) one.getProperty(BUNDLE)))
                    .toList();
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("invalid PID " + pid, e);
        }
    }

    /// The values of all features for this PID.
    private Map<String, Object> defaults() {
        Map<String, Object> defaults = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        boolean isOverridden = false;
        for (ServiceReference<?> one : suppliers()) {
            int priority = (Integer) one.getProperty(PRIORITY);
            if (!isOverridden || priority < NORMAL) {
                ((Map<?, ?>) one.getProperty(VALUES))
                        .forEach((key, value) -> defaults.putIfAbsent((String) key, value));
            }
            isOverridden |= priority >= OVERRIDE;
        }
        return defaults;
    }

    private static String mark(String key, Object value) {
        return Integer.toHexString(Arrays.deepHashCode(new Object[] {value})) + ":" + key;
    }

    private void removeDefaults(Dictionary<String, Object> properties) {
        if (properties.remove(MARK) instanceof String[] marks) {
            for (String mark : marks) {
                String key = mark.substring(mark.indexOf(':') + 1);
                if (mark.equals(mark(key, properties.get(key)))) {
                    properties.remove(key);
                }
            }
        }
    }

    /// Settings get the types of a bundle's metatype. Karaf hands an untyped configuration over as text, and bundles
    /// such as Pax Web rely on that.
    private void complete(Dictionary<String, Object> properties) {
        Map<String, Object> defaults = defaults();
        fill(properties, defaults);
        if (defaults.values().stream().allMatch(String.class::isInstance)) {
            for (String key : Collections.list(properties.keys())) {
                Object value = properties.get(key);
                if (!key.startsWith(".") && (value instanceof Number || value instanceof Boolean)) {
                    properties.put(key, value.toString());
                }
            }
        }
    }

    /// @return the marks of the values that were missing
    private static String[] fill(Dictionary<String, Object> properties, Map<String, Object> defaults) {
        List<String> missing = defaults.keySet().stream()
                .filter(key -> properties.get(key) == null)
                .toList();
        missing.forEach(key -> properties.put(key, defaults.get(key)));
        return missing.stream().map(key -> mark(key, defaults.get(key))).toArray(String[]::new);
    }

    private static boolean isEmpty(Dictionary<String, Object> properties) {
        return AUTOMATIC.containsAll(Collections.list(properties.keys()));
    }

    /// @return whether the configuration has changed
    private boolean update() throws IOException, InvalidSyntaxException {
        boolean isChanged = store();
        Path file = Path.of(KarafHome.property(context, "karaf.etc"), ConfigCopy.fileName(pid));
        Configuration[] found = admin.listConfigurations("(service.pid=" + pid + ")");
        if (!suppliers().isEmpty() && found != null) {
            Map<String, Object> all = copy(found[0].getProcessedProperties(null));
            all.keySet().removeIf(key -> key.startsWith(".") || AUTOMATIC.contains(key));
            Map<String, String> texts = new TreeMap<>();
            all.forEach((key, value) -> texts.put(key, text(value)));
            ConfigCopy.write(file, texts);
        } else {
            ConfigCopy.release(file);
        }
        return isChanged;
    }

    /// Several values are separated by commas.
    private static String text(Object value) {
        String listed = Arrays.deepToString(new Object[] {value});
        boolean isSeveral = value.getClass().isArray() || value instanceof Collection;
        return isSeveral ? listed.substring(2, listed.length() - 2) : value.toString();
    }

    /// Brings the stored defaults in line with the running features.
    ///
    /// @return whether they were not
    private boolean store() throws IOException, InvalidSyntaxException {
        Configuration[] found = admin.listConfigurations("(service.pid=" + pid + ")");
        Dictionary<String, Object> properties = found == null ? new Hashtable<>() : found[0].getProperties();
        Map<String, Object> before = copy(properties);
        removeDefaults(properties);
        if (!suppliers().isEmpty()) {
            properties.put(MARK, fill(properties, defaults()));
            // Configuration Admin has no atomic update, so a needless one could undo the operator's next change.
            if (found != null && hasValues(before, properties)) {
                return false;
            }
            (found == null ? create() : found[0]).update(properties);
        } else if (found != null && isEmpty(found[0].getProcessedProperties(null))) {
            found[0].delete();
        } else if (found != null) {
            if (isEmpty(properties)) {
                properties.put(DIRECTED, true);
            }
            found[0].update(properties);
        }
        return true;
    }

    private static Map<String, Object> copy(Dictionary<String, Object> properties) {
        Map<String, Object> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Collections.list(properties.keys()).forEach(key -> copy.put(key, properties.get(key)));
        return copy;
    }

    private static boolean hasValues(Map<String, Object> stored, Dictionary<String, Object> wanted) {
        return stored.size() == wanted.size()
                && Collections.list(wanted.keys()).stream()
                        .allMatch(key -> key.equals(MARK) || Objects.deepEquals(stored.get(key), wanted.get(key)));
    }

    private Configuration create() throws IOException {
        String[] factory = pid.split("~", 2);
        return factory.length == 2
                ? admin.getFactoryConfiguration(factory[0], factory[1], "?")
                : admin.getConfiguration(pid, "?");
    }

    /// When a value of the operator or of a directive is removed, the default applies again.
    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (!pid.equals(event.getPid())) {
            return;
        }
        synchronized (lock()) {
            try {
                if (supplier != null) {
                    update();
                }
            } catch (IOException | InvalidSyntaxException | IllegalStateException e) {
                System.getLogger(ConfigActivator.class.getName())
                        .log(Level.ERROR, "the feature's configuration of " + pid + " is not in effect", e);
            }
        }
    }

    @Override
    public void stop(BundleContext bundleContext) throws IOException, InvalidSyntaxException {
        synchronized (lock()) {
            supplier.unregister();
            supplier = null;
            // The values stay for the next start, and Configuration Admin may have stopped already.
            if (context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING) {
                return;
            }
            update();
        }
        KarafHome.awaitDelivery(context);
    }

    /// The same object in all bundles for this PID, although each has its own copy of this class.
    private Object lock() {
        return pid.intern();
    }
}
