package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import network.mycelium.component.Change;
import network.mycelium.component.Change.Kind;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.plan.Planner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;

class UpdateOrderTest {
    private static final String STATE = "test.order";
    private static final String PORT = "test.order.port";
    private static final String MBEAN = "test:type=Order";

    @TempDir
    Path temp;

    private Workbench bench;
    private final List<String> events = new CopyOnWriteArrayList<>();

    /// Binds its port on a thread of its own, so its start succeeds even if the port is taken.
    public static final class Listens implements BundleActivator, Runnable {
        private ServerSocket server;
        private String version;
        private Thread thread;

        @Override
        public void start(BundleContext context) throws IOException {
            server = new ServerSocket();
            version = context.getBundle().getVersion().toString();
            thread = Thread.ofPlatform().daemon().start(this);
        }

        @Override
        public void run() {
            try {
                server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.getInteger(PORT)));
                System.setProperty(STATE, version);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void stop(BundleContext context) throws Exception {
            thread.join();
            server.close();
        }
    }

    /// Registers a name that is unique in the JVM.
    public static final class Managed implements BundleActivator {
        @Override
        public void start(BundleContext context) throws Exception {
            ManagementFactory.getPlatformMBeanServer().registerMBean(new Timer(), new ObjectName(MBEAN));
            System.setProperty(STATE, context.getBundle().getVersion().toString());
        }

        @Override
        public void stop(BundleContext context) throws Exception {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(MBEAN));
        }
    }

    /// Its stop would undo the start of a successor.
    public static final class Undoes implements BundleActivator {
        @Override
        public void start(BundleContext context) {
            System.setProperty(STATE, context.getBundle().getVersion().toString());
        }

        @Override
        public void stop(BundleContext context) {
            System.clearProperty(STATE);
        }
    }

    @BeforeEach
    void start() throws Exception {
        System.clearProperty(STATE);
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            System.setProperty(PORT, Integer.toString(free.getLocalPort()));
        }
        bench = new Workbench(temp);
        bench.context.addBundleListener((SynchronousBundleListener) event -> {
            if (event.getType() == BundleEvent.STARTED || event.getType() == BundleEvent.STOPPED) {
                events.add((event.getType() == BundleEvent.STARTED ? "+" : "-") + Planner.id(event.getBundle()));
            }
        });
    }

    @AfterEach
    void stop() throws Exception {
        bench.close();
    }

    private static TestBundle foreign(String version, Class<? extends BundleActivator> activator) {
        return TestBundle.named("a", version)
                .activator(activator)
                .add("Import-Package", "javax.management,javax.management.timer");
    }

    /// A root without code, as that of a feature.
    private static TestBundle feature(String version, String member) {
        return TestBundle.component("feature", version)
                .add(
                        "Require-Capability",
                        "osgi.identity;filter:=\"(&(osgi.identity=%s)(version=%s))\"".formatted(member, version));
    }

    private static void awaitState(String version) {
        await().until(() -> version.equals(System.getProperty(STATE)));
    }

    static Stream<Arguments> habits() {
        return Stream.of(Listens.class, Managed.class, Undoes.class)
                .flatMap(activator -> Stream.of(Arguments.of(activator, "a"), Arguments.of(activator, "feature")));
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("habits")
    void a_foreign_bundle_works_after_an_update_a_failed_one_and_a_rollback(
            Class<? extends BundleActivator> activator, String name) throws Exception {
        bench.publish(
                foreign("1.0.0", activator),
                foreign("2.0.0", activator),
                foreign("3.0.0", Activators.Fails.class),
                feature("1.0.0", "a"),
                feature("2.0.0", "a"),
                feature("3.0.0", "a"));
        bench.load(name + "@1.0.0");
        awaitState("1.0.0");

        bench.change(Kind.UPDATE, name + "@2.0.0");
        awaitState("2.0.0");

        List<String> active = bench.active();
        long generation = bench.onDisk().generation();
        System.clearProperty(STATE);
        assertThatThrownBy(() -> bench.change(Kind.UPDATE, name)).hasMessageContaining("no disk");
        awaitState("2.0.0");
        assertThat(bench.active()).isEqualTo(active);
        assertThat(bench.onDisk().generation()).isEqualTo(generation);

        bench.change(Kind.ROLLBACK, name);
        awaitState("1.0.0");
    }

    private static TestBundle declaring(String how, String version) {
        TestBundle bundle =
                how.equals("component") ? TestBundle.component("a", version) : TestBundle.named("a", version);
        return switch (how) {
            case "passive" -> bundle;
            case "singleton" -> declaring("component", version).header("Bundle-SymbolicName", "a;singleton:=true");
            case "overlap" ->
                declaring("nothing", version).add("Provide-Capability", "mycelium.update;mycelium.update=start-first");
            default -> bundle.activator(Activators.Registers.class);
        };
    }

    private Draft update(UpdateOrder order) throws ComponentException {
        Draft draft = bench.changes.draft(new Change(Kind.UPDATE, "a", Workbench.OPERATOR, false, order));
        events.clear();
        bench.changes.carryOut(draft, Workbench.OPERATOR, Progress.NONE);
        return draft;
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, nothing, AUTOMATIC, -a 1.0.0",
        "nothing, overlap, AUTOMATIC, -a 1.0.0",
        "overlap, nothing, AUTOMATIC, -a 1.0.0",
        "overlap, overlap, AUTOMATIC, +a 2.0.0",
        "passive, passive, AUTOMATIC, +a 2.0.0",
        "component, component, AUTOMATIC, +a 2.0.0",
        "singleton, component, AUTOMATIC, -a 1.0.0",
        "component, component, STOP_FIRST, -a 1.0.0",
        "nothing, nothing, START_FIRST, +a 2.0.0",
        "singleton, singleton, START_FIRST, -a 1.0.0"
    })
    void the_order_follows_the_declarations_unless_the_operator_chooses(
            String old, String next, UpdateOrder order, String first) throws Exception {
        bench.publish(declaring(old, "1.0.0"), declaring(next, "2.0.0")).load("a@1.0.0");

        Draft draft = update(order);

        assertThat(events).hasSize(2).startsWith(first);
        assertThat(draft.plan().warnings().stream().anyMatch(one -> one.contains("despite --order start-first")))
                .isEqualTo(order == UpdateOrder.START_FIRST && first.startsWith("-"));
    }

    @Test
    void a_failure_beside_the_old_version_names_the_other_order() throws Exception {
        bench.publish(foreign("1.0.0", Managed.class), foreign("2.0.0", Managed.class))
                .load("a@1.0.0");

        assertThatThrownBy(() -> update(UpdateOrder.START_FIRST))
                .hasMessageContainingAll("InstanceAlreadyExistsException", "--order stop-first");
        assertThat(bench.active()).containsExactly("a 1.0.0");
    }

    private void restart(String spec) throws ComponentException {
        events.clear();
        new ComponentRestart(bench.changes, bench.installed, bench.readiness, () -> bench.ready)
                .run(spec, Progress.NONE);
    }

    @Test
    void a_restart_cycles_a_components_own_bundles_or_one_that_is_named() throws Exception {
        bench.publish(
                foreign("1.0.0", Managed.class).add("Import-Package", "lib"),
                feature("1.0.0", "a"),
                Bundles.library("lib", "1.0.0"),
                Bundles.user("other", "1.0.0", "lib", "[1,2)"));
        bench.load("feature").load("other");

        restart("feature");
        assertThat(events).containsExactly("-feature 1.0.0", "-a 1.0.0", "+a 1.0.0", "+feature 1.0.0");
        restart("lib");
        assertThat(events).containsExactly("-lib 1.0.0", "+lib 1.0.0");
        assertThatThrownBy(() -> restart("nosuch")).hasMessageContaining("component list");

        bench.installed.halted().put("feature", "it has no fence");
        assertThatThrownBy(() -> restart("feature")).hasMessageContaining("it has no fence");
        assertThat(events).isEmpty();
    }
}
