package network.mycelium.node.provider.settings;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import network.mycelium.node.Fakes;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.cm.ManagedService;

/// Settings of a home in a test, with a bundle that describes those of `test.known`.
public final class SettingsFixture implements AutoCloseable {
    static final String METATYPE = """
            <MetaData><OCD id="c"><AD id="port" type="Integer" min="1" max="65535" default="8022" description="Where it listens"/>\
            <AD id="hosts" type="String" cardinality="4" default="" description="Whom"/></OCD>\
            <Designate pid="test.known"><Object ocdref="c"/></Designate></MetaData>""";

    /// What Configuration Admin holds.
    public final Map<String, Dictionary<String, Object>> kept = new HashMap<>();

    /// What the network directs, by pid.
    final Map<String, Map<String, Object>> directed = new HashMap<>();

    public final Settings settings;
    private final Path config;
    private final List<Bundle> bundles = new ArrayList<>();
    private final List<SynchronousBundleListener> listeners = new ArrayList<>();
    private final List<ConfigurationListener> components = new CopyOnWriteArrayList<>();
    /// Tells components of changes, one after the other.
    private final ExecutorService events =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    int updates;
    /// The service by which a feature has its file applied.
    Runnable reader;

    public SettingsFixture(Path home) throws IOException {
        config = Files.createDirectories(home.resolve("config"));
        bundles.add(bundle(METATYPE));
        Bundle system = Fakes.of(
                Bundle.class,
                Map.of("adapt", a -> Fakes.of(FrameworkStartLevel.class, Map.of("getStartLevel", none -> 1))));
        BundleContext context = Fakes.of(
                BundleContext.class,
                Map.of(
                        "getBundles", a -> bundles.toArray(Bundle[]::new),
                        "getBundle", a -> system,
                        "getProperty", a -> a.getFirst().equals("mycelium.home") ? home.toString() : null,
                        "addBundleListener", Fakes.doing(a -> listeners.add((SynchronousBundleListener) a.getFirst())),
                        "removeBundleListener", Fakes.doing(a -> listeners.remove(a.getFirst())),
                        "registerService", a -> register(a.get(1))));
        settings = new Settings(
                context,
                Fakes.of(
                        ConfigurationAdmin.class,
                        Map.of(
                                "getConfiguration",
                                a -> configuration((String) a.getFirst()),
                                "getFactoryConfiguration",
                                a -> configuration(a.get(0) + "~" + a.get(1)),
                                "listConfigurations",
                                a -> Stream.concat(kept.keySet().stream(), directed.keySet().stream())
                                        .distinct()
                                        .map(this::configuration)
                                        .toArray(Configuration[]::new))),
                new ConfigurationStore(home.resolve("state/configurations")));
    }

    private ServiceRegistration<?> register(Object service) {
        if (service instanceof Runnable one) {
            reader = one;
            return Fakes.of(ServiceRegistration.class, Map.of("unregister", Fakes.doing(a -> reader = null)));
        }
        if (service instanceof ManagedService managed) {
            assertDoesNotThrow(() -> managed.updated(null));
            return Fakes.of(ServiceRegistration.class, Map.of("unregister", Fakes.doing(a -> {})));
        }
        return listen((ConfigurationListener) service);
    }

    ServiceRegistration<?> listen(ConfigurationListener component) {
        components.add(component);
        return Fakes.of(
                ServiceRegistration.class, Map.of("unregister", Fakes.doing(a -> components.remove(component))));
    }

    @SuppressWarnings("unchecked")
    private void tell(int type, String pid) {
        var event = new ConfigurationEvent(Fakes.of(ServiceReference.class, Map.of()), type, null, pid);
        events.execute(() -> components.forEach(component -> component.configurationEvent(event)));
    }

    @SuppressWarnings("unchecked")
    private Configuration configuration(String pid) {
        return Fakes.of(
                Configuration.class,
                Map.of(
                        "getPid",
                        a -> pid,
                        "getProperties",
                        a -> kept.get(pid),
                        "getProcessedProperties",
                        a -> {
                            Dictionary<String, Object> all = new Hashtable<>(directed.getOrDefault(pid, Map.of()));
                            if (kept.containsKey(pid)) {
                                Collections.list(kept.get(pid).keys())
                                        .forEach(key ->
                                                all.put(key, kept.get(pid).get(key)));
                            }
                            return all;
                        },
                        "update",
                        Fakes.doing(a -> {
                            updates++;
                            kept.put(pid, (Dictionary<String, Object>) a.getFirst());
                            tell(ConfigurationEvent.CM_UPDATED, pid);
                        }),
                        "delete",
                        Fakes.doing(a -> {
                            kept.remove(pid);
                            tell(ConfigurationEvent.CM_DELETED, pid);
                        })));
    }

    static Bundle bundle(String metatype) throws IOException {
        URL file = URL.of(URI.create("memory:metatype.xml"), new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL url) {
                return new URLConnection(url) {
                    @Override
                    public void connect() {}

                    @Override
                    public ByteArrayInputStream getInputStream() {
                        return new ByteArrayInputStream(metatype.getBytes(StandardCharsets.UTF_8));
                    }
                };
            }
        });
        return Fakes.of(
                Bundle.class,
                Map.of(
                        "getLocation",
                        a -> "reference:test",
                        "getEntryPaths",
                        a -> Collections.enumeration(List.of("OSGI-INF/metatype/x.xml")),
                        "getEntry",
                        a -> file));
    }

    void install(String metatype) throws IOException {
        Bundle bundle = bundle(metatype);
        bundles.add(bundle);
        listeners.forEach(listener -> listener.bundleChanged(new BundleEvent(BundleEvent.RESOLVED, bundle)));
    }

    void write(String name, String text) throws IOException {
        Files.writeString(config.resolve(name), text);
    }

    public String read(String name) throws IOException {
        return Files.readString(config.resolve(name));
    }

    Path file(String name) {
        return config.resolve(name);
    }

    /// What somebody changed is read when it has not changed for a look.
    void look() throws IOException {
        settings.poll();
        settings.poll();
    }

    List<String> problems() {
        return settings.problems().stream().map(SettingProblem::text).toList();
    }

    @Override
    public void close() {
        settings.deactivate();
        events.shutdownNow();
    }
}
