package network.mycelium.component.provider;

import static network.mycelium.component.provider.Bundles.fragment;
import static network.mycelium.component.provider.Bundles.library;
import static network.mycelium.component.provider.Bundles.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import network.mycelium.component.Change.Kind;
import network.mycelium.component.Plan;
import network.mycelium.component.StateHandOver;
import network.mycelium.component.provider.framework.WiringHook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/// Fragments, required bundles, dynamic imports, singletons and native code (OSGi Core 3).
class ModuleLayerTest {
    private static final String PORT = "test.port";

    @TempDir
    Path temp;

    private RunningNode node;

    @BeforeEach
    void start() throws Exception {
        node = new RunningNode(temp);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        System.clearProperty(PORT);
    }

    @Test
    void a_fragment_restarts_its_host_when_it_comes_changes_and_goes() throws Exception {
        node.publish(library("host", "1.0.0"), user("a", "1.0.0", "host", "[1,2)"), fragment("f", "1.0.0", "host"))
                .load("a");
        Plan plan = node.change(Kind.LOAD, "f");
        assertThat(plan.install()).containsExactly("f 1.0.0");
        assertThat(plan.restart()).containsExactly("host 1.0.0", "a 1.0.0");
        assertThat(node.source("host 1.0.0", "f")).isEqualTo("host 1.0.0");
        node.restart();
        node.publish(fragment("f", "1.1.0", "host"));
        assertThat(node.change(Kind.UPDATE, "f").restart()).containsExactly("host 1.0.0", "a 1.0.0");
        assertThat(node.change(Kind.UNLOAD, "f").restart()).containsExactly("host 1.0.0", "a 1.0.0");
        assertThat(node.bundle("host 1.0.0").getResource("f/Type.class")).isNull();
    }

    @Test
    void a_fragment_follows_its_host_to_a_new_version() throws Exception {
        node.publish(TestBundle.component("host", "1.0.0"), fragment("f", "1.0.0", "host"))
                .load("host", "f")
                .publish(TestBundle.component("host", "1.1.0"));
        assertThat(node.change(Kind.UPDATE, "host").restart()).containsExactly("f 1.0.0");
        assertThat(node.bench.active()).containsExactly("host 1.1.0");
        assertThat(node.source("host 1.1.0", "f")).isEqualTo("host 1.1.0");
    }

    @Test
    void a_fragment_of_the_core_is_refused() throws Exception {
        node.bench.install(TestBundle.named("core", "1.0.0")).start();
        node.publish(TestBundle.named("core", "1.0.0"), fragment("f", "1.0.0", "core"));
        assertThatThrownBy(() -> node.load("f")).hasMessageContaining("f 1.0.0 requires host bundle core");
    }

    @Test
    void an_extension_attaches_by_either_name_of_the_system_bundle_and_stays_until_a_restart() throws Exception {
        node.publish(
                fragment("one", "1.0.0", "system.bundle;extension:=framework").add("Export-Package", "one"),
                fragment("two", "1.0.0", "org.apache.felix.framework;extension:=framework"),
                TestBundle.component("a", "1.0.0").add("Import-Package", "one").add("Require-Bundle", "system.bundle"));
        assertThat(node.change(Kind.LOAD, "a").install()).containsExactly("one 1.0.0", "a 1.0.0");
        assertThat(node.change(Kind.LOAD, "two").install()).containsExactly("two 1.0.0");
        assertThat(node.bench.draft(Kind.UNLOAD, "a").plan().warnings())
                .containsExactly("one 1.0.0 extends the framework and stays until the node restarts");
        node.bench.change(Kind.UNLOAD, "a");
        assertThat(node.change(Kind.LOAD, "a").install()).containsExactly("a 1.0.0");
        node.restart();
        node.publish(fragment("two", "2.0.0", "system.bundle;extension:=framework"));
        assertThatThrownBy(() -> node.change(Kind.UPDATE, "two")).hasMessageContaining("cannot be replaced");
    }

    @Test
    void a_capability_is_found_by_each_value_of_its_name() throws Exception {
        node.publish(
                        TestBundle.named("lib", "1.0.0").add("Provide-Capability", "codec;codec:List<String>=\"x,y\""),
                        TestBundle.component("a", "1.0.0").add("Require-Capability", "codec;filter:=\"(codec=y)\""))
                .bench
                .load("a");
        assertThat(node.bench.active()).containsExactly("a 1.0.0", "lib 1.0.0");
    }

    @Test
    void a_required_bundle_is_installed_and_updated() throws Exception {
        node.publish(
                        library("lib", "1.0.0"),
                        TestBundle.component("a", "1.0.0").add("Require-Bundle", "lib;bundle-version=\"[1,2)\""))
                .load("a")
                .publish(library("lib", "1.1.0"));
        assertThat(node.change(Kind.UPDATE, "lib").restart()).containsExactly("a 1.0.0");
        assertThat(node.source("a 1.0.0", "lib")).isEqualTo("lib 1.1.0");
    }

    @Test
    void an_optional_import_is_wired_to_what_comes_in_the_same_load() throws Exception {
        node.publish(
                        library("extra", "1.0.0"),
                        library("lib", "1.0.0").add("Import-Package", "extra;resolution:=optional"),
                        user("a", "1.0.0", "lib", "[1,2)").add("Import-Package", "extra"))
                .load("a");
        assertThat(node.source("lib 1.0.0", "extra")).isEqualTo("extra 1.0.0");
    }

    @Test
    void nothing_is_wired_to_an_uninstalled_copy() throws Exception {
        Bundle manual = node.bench.install(TestBundle.named("manual", "1.0.0").header("DynamicImport-Package", "*"));
        node.publish(library("log", "1.0.0"), user("a", "1.0.0", "log", "[1,2)"))
                .load("log");
        manual.loadClass("log.Type");
        node.bench.change(Kind.UNLOAD, "log").load("a");
        assertThat(node.bundle("a 1.0.0").loadClass("log.Type")).isNotEqualTo(manual.loadClass("log.Type"));
        node.restart();
    }

    @Test
    void the_core_is_not_wired_to_a_component() throws Exception {
        Bundle core = node.bench.install(TestBundle.named("core", "1.0.0").header("DynamicImport-Package", "*"));
        node.publish(library("log", "1.0.0")).load("log");
        new WiringHook(node.bench.context).follow(node.bench.changes.set());
        assertThatThrownBy(() -> core.loadClass("log.Type")).isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void a_dynamic_import_keeps_its_provider_and_is_rewired_by_an_update() throws Exception {
        node.publish(library("lib", "1.0.0"), TestBundle.component("a", "1.0.0").header("DynamicImport-Package", "*"))
                .load("lib", "a");
        assertThat(node.source("a 1.0.0", "lib")).isEqualTo("lib 1.0.0");
        node.publish(library("lib", "1.1.0"));
        assertThat(node.change(Kind.UPDATE, "lib").restart()).containsExactly("a 1.0.0");
        assertThat(node.source("a 1.0.0", "lib")).isEqualTo("lib 1.1.0");
        assertThat(node.change(Kind.UNLOAD, "lib").stop()).isEmpty();
    }

    @Test
    void a_singleton_that_a_component_cannot_leave_is_not_replaced() throws Exception {
        node.publish(singleton("1.0.0"), user("a", "1.0.0", "lib", "[1,2)")).load("a");
        node.publish(singleton("1.1.0"), user("b", "1.0.0", "lib", "[1.1,2)"));
        assertThat(node.change(Kind.LOAD, "b").restart()).containsExactly("a 1.0.0");
        node.publish(singleton("2.0.0"), user("c", "1.0.0", "lib", "[2,3)"));
        assertThatThrownBy(() -> node.load("c"))
                .hasMessageContaining("lib 2.0.0 is a singleton")
                .hasMessageContaining("a 1.0.0, b 1.0.0");
    }

    private static TestBundle singleton(String version) {
        return library("lib", version).header("Bundle-SymbolicName", "lib;singleton:=true");
    }

    @Test
    void native_code_for_another_system_is_named_as_the_reason() throws Exception {
        node.publish(TestBundle.component("a", "1.0.0")
                .withInterface("a.Type")
                .header("Bundle-NativeCode", "a/Type.class;osname=Plan9;processor=x86-64"));
        assertThatThrownBy(() -> node.load("a"))
                .hasMessageContaining("a 1.0.0 requires osgi.native")
                .hasMessageContaining(
                        "no native code for %s on %s", System.getProperty("os.name"), System.getProperty("os.arch"))
                .hasMessageMatching("(?is).*plan9.*");
    }

    /// Holds a port from its start, and hands over the versions through which its state has passed.
    public static final class Listens implements BundleActivator, StateHandOver {
        private ServerSocket socket;
        private String state;

        @Override
        public void start(BundleContext context) throws IOException {
            socket = new ServerSocket(Integer.getInteger("test.port", 0), 1, InetAddress.getLoopbackAddress());
            System.setProperty("test.port", String.valueOf(socket.getLocalPort()));
            state = context.getBundle().getVersion().toString();
            context.registerService(StateHandOver.class, this, null);
        }

        @Override
        public State release() {
            return new State(1, state.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void adopt(State older) {
            if (state.equals("3.0.0")) {
                throw new IllegalStateException("unknown schema");
            }
            state = new String(older.content(), StandardCharsets.UTF_8) + ">" + state;
        }

        @Override
        public void resume() {
            // Nothing was paused.
        }

        @Override
        public void stop(BundleContext context) throws IOException {
            socket.close();
        }
    }

    private static TestBundle listener(String version) {
        return TestBundle.component("a", version)
                .activator(Listens.class)
                .add("Import-Package", "network.mycelium.component");
    }

    private String state() {
        BundleContext context = node.bench.context;
        StateHandOver service = context.getService(context.getServiceReference(StateHandOver.class));
        return new String(service.release().content(), StandardCharsets.UTF_8);
    }

    @Test
    void a_bundle_that_holds_a_port_is_stopped_first_and_comes_back_with_its_state_on_failure() throws Exception {
        node.publish(listener("1.0.0")).load("a").publish(listener("2.0.0"));
        node.change(Kind.UPDATE, "a");
        assertThat(state()).isEqualTo("1.0.0>2.0.0");
        node.publish(listener("3.0.0"));
        assertThatThrownBy(() -> node.change(Kind.UPDATE, "a")).hasMessageContaining("unknown schema");
        assertThat(state()).isEqualTo("1.0.0>2.0.0>2.0.0");
    }
}
