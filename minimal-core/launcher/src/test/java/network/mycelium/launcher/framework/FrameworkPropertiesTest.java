package network.mycelium.launcher.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.felix.framework.Felix;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Constants;

class FrameworkPropertiesTest {
    private static final String WEAVING = "org.apache.aries.proxy.weaving.enabled";

    @TempDir
    Path home;

    private Felix felix;
    private FrameworkProperties properties;

    @BeforeEach
    void boot() throws Exception {
        init();
        felix.start();
    }

    private void init() throws Exception {
        Files.createDirectories(home.resolve("state"));
        Map<String, String> configuration = new HashMap<>(Map.of(
                Constants.FRAMEWORK_STORAGE,
                home.resolve("work").toString(),
                Constants.FRAMEWORK_BOOTDELEGATION,
                "jdk.jfr"));
        properties = new FrameworkProperties(home, configuration);
        felix = new Felix(configuration);
        felix.init();
        properties.offer(felix);
    }

    @AfterEach
    void stop() throws Exception {
        felix.stop();
        felix.waitForStop(0);
    }

    private String property(String key) {
        return felix.getBundleContext().getProperty(key);
    }

    @Test
    void a_property_applies_at_once_and_gives_way_to_its_default_when_removed() {
        assertThat(properties.apply(Map.of("shop.colour", "red", WEAVING, "*"))).isEmpty();
        assertThat(property("shop.colour")).isEqualTo("red");
        assertThat(System.getProperty(WEAVING)).isEqualTo("*");
        properties.apply(Map.of());
        assertThat(property("shop.colour")).isNull();
        assertThat(property(WEAVING)).isEqualTo("none");
        assertThat(home.resolve(FrameworkProperties.FILE)).doesNotExist();
    }

    @Test
    void the_frameworks_own_are_added_at_the_next_boot() throws Exception {
        Map<String, String> wanted = Map.of(
                Constants.FRAMEWORK_BOOTDELEGATION, "sun.*",
                Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, "sun.nio.ch;version=\"1.2\"",
                Constants.FRAMEWORK_SYSTEMCAPABILITIES_EXTRA, "osgi.contract;osgi.contract=Shop");
        assertThat(properties.apply(wanted).values()).hasSize(3).allMatch(why -> why.contains("node restart"));
        stop();
        init();
        // The directives are not known yet.
        assertThat(properties.apply(Map.of())).isEmpty();
        felix.start();
        assertThat(properties.apply(wanted)).isEmpty();
        assertThat(property(Constants.FRAMEWORK_BOOTDELEGATION)).isEqualTo("jdk.jfr,sun.*");
        assertThat(felix.getHeaders().get(Constants.EXPORT_PACKAGE)).asString().contains("sun.nio.ch");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            org.osgi.framework.system.packages           | a.b                       | the node depends on
            org.osgi.framework.storage                   | /elsewhere                | the node depends on
            mycelium.home                                | /elsewhere                | the node depends on
            ds.delayed.keepInstances                     | true                      | the node depends on
            java.version                                 | 8                         | MYCELIUM_JAVA_OPTIONS
            org.osgi.framework.bootdelegation            | *                         | covers packages of the node
            org.osgi.framework.bootdelegation            | sun.*, org.*              | covers packages of the node
            org.osgi.framework.bootdelegation            | sun.*,,x                  | empty entry
            org.osgi.framework.system.packages.extra     | org.osgi.service.cm       | has no package
            org.osgi.framework.system.packages.extra     | sun.nio.ch;version=x      | invalid value
            org.osgi.framework.system.capabilities.extra | a;b:Long=x                | invalid value
            org.osgi.framework.system.capabilities.extra | osgi.extender;osgi.extender=osgi.component | the core provides
            """)
    void what_could_break_a_boot_is_refused(String key, String value, String reason) {
        String before = property(key);
        assertThat(properties.apply(Map.of(key, value)).get(key)).contains(reason);
        assertThat(property(key)).isEqualTo(before);
        assertThat(home.resolve(FrameworkProperties.FILE)).doesNotExist();
    }
}
