package network.mycelium.launcher.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.hooks.bundle.CollisionHook;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.framework.hooks.bundle.FindHook;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.weaving.WeavingException;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClassListener;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.service.url.AbstractURLStreamHandlerService;
import org.osgi.service.url.URLStreamHandlerService;

/// Each extension point of the framework, used by a foreign bundle as broadly as it can be.
class HookIsolationTest {
    private static final Hashtable<String, Object> FIRST =
            new Hashtable<>(Map.of(Constants.SERVICE_RANKING, Integer.MAX_VALUE));

    private IsolatedFramework framework;
    private BundleContext hooking;

    interface Probe {
        boolean works(IsolatedFramework framework, Bundle bundle) throws Exception;
    }

    /// @param probe what the hook breaks
    record Point(String name, Consumer<BundleContext> hook, Probe probe) {
        static <T> Point of(String name, Class<T> type, T hook, Probe probe) {
            return new Point(name, context -> context.registerService(type, hook, FIRST), probe);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    @BeforeEach
    void start(@TempDir Path storage) throws Exception {
        framework = new IsolatedFramework(storage);
        hooking = framework.start("hooking", "Export-Package: hooking").getBundleContext();
    }

    @AfterEach
    void stop() throws Exception {
        framework.stop();
    }

    @SuppressWarnings("deprecation")
    static Stream<Point> points() {
        Probe loads = (_, bundle) -> IsolatedFramework.loadsClass(bundle);
        Probe hearsService = (framework, bundle) -> {
            var heard = new AtomicBoolean();
            bundle.getBundleContext().addServiceListener(_ -> heard.set(true));
            framework.system().registerService(String.class, "", null);
            return heard.get();
        };
        return Stream.of(
                Point.of("weaving", WeavingHook.class, woven -> woven.setBytes(new byte[4]), loads),
                Point.of("weaving that throws", WeavingHook.class, _ -> fail(new WeavingException("no")), loads),
                Point.of("woven class listener", WovenClassListener.class, _ -> fail(new LinkageError("no")), loads),
                Point.of(
                        "bundle find",
                        FindHook.class,
                        (_, found) -> found.clear(),
                        (_, bundle) -> bundle.getBundleContext().getBundles().length > 0),
                Point.of("bundle event", EventHook.class, (_, all) -> all.clear(), (framework, bundle) -> {
                    var heard = new AtomicBoolean();
                    bundle.getBundleContext().addBundleListener((SynchronousBundleListener) _ -> heard.set(true));
                    framework.install("for." + bundle.getSymbolicName());
                    return heard.get();
                }),
                Point.of(
                        "service find",
                        org.osgi.framework.hooks.service.FindHook.class,
                        (_, _, _, _, found) -> found.clear(),
                        (_, bundle) -> bundle.getBundleContext().getAllServiceReferences(null, null) != null),
                Point.of(
                        "service event",
                        org.osgi.framework.hooks.service.EventHook.class,
                        (_, all) -> all.clear(),
                        hearsService),
                Point.of("event listener contexts", EventListenerHook.class, (_, all) -> all.clear(), hearsService),
                Point.of(
                        "event listeners",
                        EventListenerHook.class,
                        (_, all) -> all.values().forEach(Collection::clear),
                        hearsService));
    }

    private static <T extends Throwable> void fail(T failure) throws T {
        throw failure;
    }

    @ParameterizedTest
    @MethodSource("points")
    void a_hook_affects_foreign_bundles_only(Point point) throws Exception {
        List<Bundle> bundles = installEveryKind();
        for (Bundle bundle : bundles) {
            bundle.start();
        }
        // Without a weaving hook, Felix calls no WovenClassListener.
        framework.system().registerService(WeavingHook.class, _ -> {}, null);
        point.hook().accept(hooking);
        List<String> spared = new ArrayList<>();
        for (Bundle bundle : bundles) {
            if (point.probe().works(framework, bundle)) {
                spared.add(bundle.getSymbolicName());
            }
        }
        assertThat(spared).containsExactly("core", "library", "component");
    }

    private List<Bundle> installEveryKind() throws Exception {
        return List.of(
                framework.core(),
                framework.install("library", "Export-Package: library"),
                framework.install("shared", "Export-Package: shared"),
                framework.install("component", IsolatedFramework.COMPONENT, "Import-Package: library,shared"),
                framework.install("foreign", "Import-Package: shared"),
                framework.install("member"),
                framework.install("karaf.feature.shop", IsolatedFramework.COMPONENT, "Require-Bundle: member"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"begin", "resolvable", "matches"})
    void a_resolver_hook_cannot_keep_a_component_from_resolving(String step) throws Exception {
        framework.install("library", "Export-Package: library", "Import-Package: org.osgi.framework");
        Bundle component = framework.install("component", IsolatedFramework.COMPONENT, "Import-Package: library");
        Bundle foreign = framework.install("foreign", "Import-Package: org.osgi.framework");
        hooking.registerService(
                ResolverHookFactory.class,
                _ -> {
                    var hook = new Refusing(step);
                    hook.failAt("begin");
                    return hook;
                },
                FIRST);
        assertThat(framework.resolve(component)).isTrue();
        assertThat(framework.resolve(foreign)).isFalse();
    }

    private record Refusing(String step) implements ResolverHook {
        void failAt(String now) {
            if (step.equals(now)) {
                throw new IllegalStateException("no");
            }
        }

        @Override
        public void filterResolvable(Collection<BundleRevision> candidates) {
            candidates.removeIf(_ -> step.equals("resolvable"));
        }

        @Override
        public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
            collisions.clear();
        }

        @Override
        public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
            candidates.removeIf(_ -> step.equals("matches"));
        }

        @Override
        public void end() {
            // Felix ignores what this throws.
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Import-Package: hooking", "SPI-Consumer: *", "Meta-Persistence: persistence.xml"})
    void a_component_can_ask_to_be_woven(String header) throws Exception {
        List<String> woven = new ArrayList<>();
        hooking.registerService(WeavingHook.class, type -> woven.add(type.getClassName()), null);
        assertThat(IsolatedFramework.loadsClass(framework.start("component", IsolatedFramework.COMPONENT, header)))
                .isTrue();
        assertThat(woven).hasSize(1);
    }

    @Test
    void hooks_keep_their_ranking_and_go_with_their_service() throws Exception {
        List<String> calls = new ArrayList<>();
        var early = hooking.registerService(WeavingHook.class, _ -> calls.add("early"), null);
        var late = hooking.registerService(WeavingHook.class, _ -> calls.add("late"), null);
        framework.core().getBundleContext().registerService(WeavingHook.class, _ -> calls.add("core"), null);
        IsolatedFramework.loadsClass(framework.start("a"));
        late.setProperties(FIRST);
        IsolatedFramework.loadsClass(framework.start("b"));
        early.unregister();
        IsolatedFramework.loadsClass(framework.start("c"));
        IsolatedFramework.loadsClass(framework.core());
        assertThat(String.join(" ", calls)).isEqualTo("early late core late early core late core core");
    }

    @Test
    void collision_hooks_and_listeners_that_throw_do_not_stop_a_change() throws Exception {
        hooking.registerService(CollisionHook.class, (_, _, _) -> fail(new IllegalStateException("no")), FIRST);
        hooking.addBundleListener((SynchronousBundleListener) _ -> fail(new LinkageError("no")));
        hooking.addServiceListener(_ -> fail(new LinkageError("no")));
        framework.start("component", IsolatedFramework.COMPONENT);
        BundleContext twin =
                framework.start("component", IsolatedFramework.COMPONENT).getBundleContext();
        twin.registerService(String.class, "offered", null);
        assertThat(twin.getService(twin.getServiceReference(String.class))).isEqualTo("offered");
    }

    @Test
    void a_url_handler_adds_a_protocol_and_replaces_none() throws Exception {
        var handler = new AbstractURLStreamHandlerService() {
            @Override
            public URLConnection openConnection(URL url) throws IOException {
                return Path.of("/handled").toUri().toURL().openConnection();
            }
        };
        for (String protocol : List.of("http", "added")) {
            hooking.registerService(
                    URLStreamHandlerService.class, handler, new Hashtable<>(Map.of("url.handler.protocol", protocol)));
        }
        assertThat(URI.create("added:x").toURL().openConnection().getURL()).hasPath("/handled");
        assertThat(URI.create("http://localhost/x").toURL().openConnection().getURL())
                .hasPath("/x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.osgi.service.cm.ConfigurationAdmin",
                "org.osgi.service.component.runtime.ServiceComponentRuntime",
                "org.apache.felix.service.command.CommandProcessor",
                "org.apache.felix.service.threadio.ThreadIO",
                "org.apache.felix.cm.PersistenceManager",
                "org.osgi.service.log.LogService",
                "org.osgi.service.log.LoggerFactory",
                "org.osgi.service.event.EventAdmin",
                "org.osgi.service.coordinator.Coordinator"
            })
    void a_foreign_service_does_not_displace_the_cores(String type) throws Exception {
        BundleContext core = framework.core().getBundleContext();
        List<Object> heard = new ArrayList<>();
        core.addServiceListener(heard::add, "(objectClass=" + type + ")");
        var foreign = hooking.registerService(type, new Unused(), FIRST).getReference();
        assertThat(heard).isEmpty();
        assertThat(core.getServiceReference(type)).isNull();
        assertThat(framework.start("other").getBundleContext().getServiceReference(type))
                .isEqualTo(foreign);
    }

    @Test
    void a_second_configuration_admin_does_not_configure_the_core() throws Exception {
        String managed = "org.osgi.service.cm.ManagedService";
        framework.core().getBundleContext().registerService(managed, new Unused(), null);
        assertThat(hooking.getServiceReference(managed)).isNotNull();
        hooking.registerService("org.osgi.service.cm.ConfigurationAdmin", new Unused(), null);
        assertThat(hooking.getServiceReference(managed)).isNull();
    }

    /// A factory can be registered under a type that this test does not have.
    private static final class Unused implements ServiceFactory<Object> {
        @Override
        public Object getService(Bundle bundle, ServiceRegistration<Object> registration) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void ungetService(Bundle bundle, ServiceRegistration<Object> registration, Object service) {
            throw new UnsupportedOperationException();
        }
    }
}
