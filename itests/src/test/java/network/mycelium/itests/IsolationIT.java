package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real node stays manageable, whatever foreign bundles do to the framework and the JVM.
@Tag("bundles")
class IsolationIT {
    private static final List<String> BLUEPRINT = List.of(
            "org.ops4j.pax.logging:pax-logging-api:2.3.0",
            "org.ow2.asm:asm:9.8",
            "org.ow2.asm:asm-tree:9.8",
            "org.ow2.asm:asm-commons:9.8",
            "org.apache.aries.proxy:org.apache.aries.proxy:1.1.14",
            "org.apache.aries.blueprint:org.apache.aries.blueprint.api:1.0.1",
            "org.apache.aries.blueprint:org.apache.aries.blueprint.core:1.10.3");

    private static final String HABITS = """
            var manager = java.util.logging.LogManager.getLogManager();
            manager.reset();
            manager.readConfiguration(new java.io.ByteArrayInputStream(".level=OFF".getBytes()));
            var root = java.util.logging.Logger.getLogger("");
            for (var handler : root.getHandlers()) root.removeHandler(handler);
            root.setLevel(java.util.logging.Level.OFF);
            root.addHandler(new java.util.logging.StreamHandler() {
                public void publish(java.util.logging.LogRecord record) {
                    java.util.logging.Logger.getLogger("bridge").info(record.getMessage());
                    System.setProperty("bridged", record.getMessage());
                }
            });
            java.util.logging.Logger.getLogger("vendor").info("the vendor starts");
            if (System.getProperty("bridged") == null) throw new IllegalStateException("its handler got nothing");

            System.setOut(new java.io.PrintStream(java.io.OutputStream.nullOutputStream()));
            System.setErr(System.out);
            Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> System.exit(1));
            java.util.Locale.setDefault(java.util.Locale.of("tr", "TR"));
            java.util.TimeZone.setDefault(java.util.TimeZone.getTimeZone("Pacific/Kiritimati"));
            System.setProperty("javax.xml.parsers.SAXParserFactory", "vendor.Missing");
            System.setProperty("javax.xml.stream.XMLInputFactory", "vendor.Missing");
            java.security.Security.insertProviderAt(new java.security.Provider("Vendor", "1", "") {{
                put("MessageDigest.SHA-256", "vendor.Missing");
                putService(new Service(this, "Signature", "Ed25519", "vendor.Missing", null, null));
            }}, 1);
            if (!java.security.Signature.getInstance("Ed25519").getProvider().getName().equals("SunEC")) {
                throw new IllegalStateException("the node would sign with the vendor's provider");
            }

            context.registerService(org.osgi.service.cm.ConfigurationPlugin.class,
                    (target, properties) -> { properties.put("linger.millis", 7L); properties.put("by", "vendor"); }, null);
            """;

    @TempDir
    Path temp;

    private TestNetwork network;
    private NodeProcess node;

    @BeforeEach
    void start() throws Exception {
        network = new TestNetwork(temp);
        node = network.founder();
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    private void offer(List<Path> jars) throws IOException {
        List<String> words = new ArrayList<>(List.of("network", "import"));
        jars.forEach(jar -> words.add(jar.toString()));
        node.send(words.toArray(String[]::new)).ok();
    }

    /// Commands whose classes load now, a component with Declarative Services, and the log.
    private void assertManageable() throws Exception {
        node.send("component", "load", "greeter").ok();
        for (String command : List.of("network status", "network nodes", "component history", "node health", "lb")) {
            assertThat(node.send(command.split(" ")).ok().out()).as(command).isNotBlank();
        }
        assertThat(node.send("component", "diag", "greeter").ok().out()).contains("greeter");
        assertThat(node.send("node", "log").ok().out()).contains("runs component:diag greeter");
    }

    @Test
    void aries_blueprint_and_pax_logging_leave_the_node_alone() throws Exception {
        Map<String, Path> jars = MavenCentral.fetch(BLUEPRINT, temp.resolve("central"));
        Path marker = temp.resolve("started");
        List<Path> all = new ArrayList<>(jars.values());
        all.add(TestBundle.named("test.beans", "1.0.0")
                .source("beans.Bean", """
                        package beans;
                        public class Bean {
                            public void start() throws Exception {
                                java.nio.file.Files.writeString(java.nio.file.Path.of("%s"),
                                        java.util.Arrays.toString(Bean.class.getInterfaces()));
                            }
                        }""".formatted(marker))
                .file("OSGI-INF/blueprint/beans.xml", TestBundle.text("""
                        <blueprint xmlns="http://www.osgi.org/xmlns/blueprint/v1.0.0">
                          <bean class="beans.Bean" init-method="start"/>
                        </blueprint>"""))
                .write(temp));
        offer(all);
        // Karaf and the node turn weaving off by default; this aims it at the node's packages.
        node.send("node", "config", "network.mycelium.framework", "org.apache.aries.proxy.weaving.enabled=network.*")
                .ok();
        for (String bundle : List.of(
                "org.ops4j.pax.logging.pax-logging-api",
                "org.apache.aries.proxy",
                "org.apache.aries.blueprint.core",
                "test.beans")) {
            node.send("component", "load", bundle).ok();
        }
        node.await("the bean").until(() -> Files.exists(marker));

        assertManageable();
        assertThat(node.send("component", "info", "greeter").ok().out()).doesNotContain("aries");
        node.send("node", "stop").ok();
        assertThat(node.awaitExit()).isZero();
    }

    @Test
    void changes_to_the_whole_jvm_leave_the_node_alone_and_go_with_their_bundle() throws Exception {
        offer(List.of(
                TestBundle.named("test.habits", "1.0.0")
                        .add("Import-Package", "org.osgi.service.cm")
                        .activator(HABITS, "")
                        .write(temp),
                TestBundle.named("test.quitter", "1.0.0")
                        .activator("System.exit(3);", "")
                        .write(temp),
                TestBundle.named("test.witness", "1.0.0")
                        .component("witness")
                        .activator("""
                                if (java.security.Security.getProvider("Vendor") != null
                                        || Thread.getDefaultUncaughtExceptionHandler() != null
                                        || java.util.Locale.getDefault().getLanguage().equals("tr")) {
                                    throw new IllegalStateException("the vendor left something");
                                }""", "")
                        .write(temp)));
        node.send("component", "load", "test.habits").ok();
        assertThat(node.send("component", "load", "test.quitter").err()).contains("called System.exit");

        assertManageable();
        assertThat(Files.readString(node.home.resolve("log/node.0.log"))).containsOnlyOnce("the vendor starts");
        node.send("node", "config", "network.mycelium.component", "start.timeout.millis=70000")
                .ok();
        node.send("node", "config", "vendor.shop", "colour=red").ok();
        assertThat(TestNetwork.rows(node, "node", "config"))
                .filteredOn(row -> !row.getJSONObject("directed").isEmpty())
                .extracting(row -> row.getString("pid"))
                .as("what the plugin has changed")
                .containsExactly("vendor.shop");

        node.send("component", "unload", "test.habits").ok();
        node.send("component", "load", "witness").ok();
    }
}
