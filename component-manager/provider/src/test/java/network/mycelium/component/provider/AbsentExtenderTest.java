package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.component.provider.readiness.BundleDiagnosis;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

class AbsentExtenderTest {
    private Workbench bench;

    /// Registers a service with the property that the header `Test-Property` names.
    public static final class Offers implements BundleActivator {
        @Override
        public void start(BundleContext context) {
            String key = context.getBundle().getHeaders().get("Test-Property");
            context.registerService(Object.class, this, new Hashtable<>(Map.of(key, "true")));
        }

        @Override
        public void stop(BundleContext context) {
            // The framework unregisters the service.
        }
    }

    @BeforeEach
    void start(@TempDir Path temp) throws Exception {
        bench = new Workbench(temp);
    }

    @AfterEach
    void stop() throws Exception {
        bench.close();
    }

    private static TestBundle bundle() {
        return TestBundle.named("a", "1.0.0");
    }

    private static TestBundle blueprint() {
        return bundle().file("OSGI-INF/blueprint/beans.xml", "<blueprint/>");
    }

    private static TestBundle offering(String property) {
        return bundle().activator(Offers.class).header("Test-Property", property);
    }

    static Stream<Arguments> needing() {
        return Stream.of(
                Arguments.of(blueprint(), "requires a Blueprint extender"),
                Arguments.of(blueprint().header("Export-Package", "a"), "requires a Blueprint extender"),
                Arguments.of(
                        bundle().file("beans.xml", "").header("Bundle-Blueprint", "no/,/*.xml"), "Blueprint extender"),
                Arguments.of(bundle().header("Web-ContextPath", "/shop"), "/shop is not deployed"),
                Arguments.of(offering("osgi.http.whiteboard.servlet.pattern"), "servlet whiteboard service"),
                Arguments.of(offering("osgi.jaxrs.resource"), "JAX-RS whiteboard service"),
                Arguments.of(offering("osgi.jakartars.resource"), "JAX-RS whiteboard service"));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("needing")
    void a_bundle_that_needs_an_absent_extender_is_not_loaded(TestBundle bundle, String problem) throws Exception {
        bench.publish(bundle);

        assertThatThrownBy(() -> bench.load("a")).hasMessageContaining(problem);
        assertThat(bench.active()).isEmpty();
    }

    static Stream<Arguments> optional() {
        return Stream.of(
                Arguments.of(blueprint().activator(Activators.Registers.class), "a"),
                Arguments.of(blueprint().add("Import-Package", "org.osgi.service.blueprint;resolution:=optional"), "a"),
                Arguments.of(blueprint().header("Export-Package", "a"), "user"),
                Arguments.of(
                        offering("osgi.http.whiteboard.servlet.pattern")
                                .add("Import-Package", "javax.servlet;resolution:=optional"),
                        "a"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("optional")
    void an_optional_part_shows_only_in_the_diagnosis(TestBundle bundle, String root) throws Exception {
        bench.publish(bundle, TestBundle.named("user", "1.0.0").add("Import-Package", "a"))
                .load(root);

        assertThat(BundleDiagnosis.findings(List.copyOf(bench.installed.all().values()), bench.readiness.extenders()))
                .singleElement()
                .asString()
                .endsWith("[not required to be ready]");
    }
}
