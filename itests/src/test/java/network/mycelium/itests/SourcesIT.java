package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Maven coordinates and Karaf features on real nodes. Artifacts come from Maven Central, by the user's Maven settings.
@Tag("bundles")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SourcesIT {
    @TempDir
    Path temp;

    private static void awaitFile(NodeProcess node, String name, String content) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(node.home.resolve(name)).hasContent(content));
    }

    /// Writes what it gets from each library into the file `shop` of the node's home.
    private static Path shop(Path temp) throws Exception {
        return TestBundle.named("test.shop", "1.0.0")
                .component("shop")
                .add("Import-Package", "com.fasterxml.jackson.databind,com.zaxxer.hikari,org.apache.commons.text")
                .add("Import-Package", "org.slf4j,org.apache.commons.io.input,com.google.common.base")
                .activator("""
                        Class<?> mapper = Class.forName("com.fasterxml.jackson.databind.ObjectMapper");
                        Object json = mapper.getMethod("writeValueAsString", Object.class)
                                .invoke(mapper.getConstructor().newInstance(), java.util.List.of(1));
                        Object text = Class.forName("org.apache.commons.text.WordUtils")
                                .getMethod("capitalize", String.class).invoke(null, "shop");
                        Class<?> pool = Class.forName("com.zaxxer.hikari.HikariDataSource");
                        Object running = pool.getMethod("isRunning").invoke(pool.getConstructor().newInstance());
                        Object logging = Class.forName("org.slf4j.LoggerFactory")
                                .getMethod("getILoggerFactory").invoke(null).getClass().getName();
                        Object wrapped = Class.forName("org.apache.commons.io.input.NullReader").getSimpleName();
                        java.nio.file.Files.writeString(
                                java.nio.file.Path.of(context.getProperty("mycelium.home"), "shop"),
                                json + " " + text + " " + running + " " + logging + " " + wrapped);
                        """, "")
                .write(temp);
    }

    /// A scenario of [SharedNodesIT].
    static void importAnApplication(List<NodeProcess> all, Path temp) throws Exception {
        NodeProcess operator = all.getFirst();
        NodeProcess.Answer refused = operator.send("network", "import", "mvn:commons-io/commons-io/1.3.2");
        assertThat(refused.exit()).isEqualTo(78);
        assertThat(refused.err()).contains("requires the component maven", "--yes");

        operator.send(
                        "network",
                        "import",
                        shop(temp).toString(),
                        "mvn:com.fasterxml.jackson.core/jackson-databind/2.18.2",
                        "com.zaxxer:HikariCP:6.2.1",
                        "mvn:ch.qos.logback/logback-classic/1.5.16",
                        "mvn:org.apache.commons/commons-text/1.13.0",
                        "mvn:com.google.guava/guava/33.4.0-jre",
                        "mvn:commons-io/commons-io/1.3.2",
                        "--yes")
                .ok();
        operator.send("network", "direct", "shop").ok();
        for (NodeProcess node : all) {
            awaitFile(node, "shop", "[1] Shop false ch.qos.logback.classic.LoggerContext NullReader");
        }

        assertThat(operator.metric("mycelium_maven_conversions_total")).isEqualTo(1);
        assertThat(operator.send("node", "health").out()).contains("local repository");
        assertThat(operator.send("component", "info", "maven", "--page").ok().out())
                .contains("maven settings");
        assertThat(rows(operator, "maven", "dependencies", "org.apache.commons:commons-text:1.13.0"))
                .extracting(row -> row.getString("bundle"))
                .containsExactly("org.apache.commons.text", "org.apache.commons.lang3");
        operator.send("component", "unload", "maven").ok();
        JvmContent.awaitGone(operator, "org.eclipse.aether");
    }

    @Test
    void an_import_obeys_the_charter() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();
            String denied = TestBundle.named("test.denied", "1.0.0").write(temp).toString();
            assertThat(member.send("network", "import", denied).exit()).isEqualTo(1);

            network.operators(all, "node1");
            network.amend(all, "rule", "*", "2");
            String weather = TestNetwork.weather("1.0.0").write(temp).toString();
            String said = member.send("network", "import", weather).ok().out();
            assertThat(said).contains("network approve publisher");
            assertThat(rows(member, "repo", "search", "test.")).isEmpty();

            String publisher = said.replaceAll("(?s).*(ed25519:[\\w-]+).*", "$1");
            await().atMost(SOON)
                    .until(() -> founder.send("network", "proposals").ok().out().contains(publisher));
            founder.send("network", "approve", "publisher", publisher).ok();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(rows(founder, "repo", "search", "test."))
                            .extracting(row -> row.getString("bundle"))
                            .containsExactly("test.weather"));
        }
    }

    /// Writes the configuration that it is given into the file `lamp` of the node's home.
    private Path lamp() throws Exception {
        return TestBundle.named("test.lamp", "1.0.0")
                .add("Service-Component", "lamp.xml")
                .file("lamp.xml", TestBundle.text("""
                        <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="test.lamp"
                            configuration-policy="require"><implementation class="test.lamp.Lamp"/></scr:component>
                        """))
                .add("Import-Package", "org.osgi.framework")
                .source("test.lamp.Lamp", """
                        package test.lamp;
                        public class Lamp {
                            void activate(org.osgi.framework.BundleContext context, java.util.Map<String, ?> config)
                                    throws Exception {
                                java.nio.file.Files.writeString(
                                        java.nio.file.Path.of(context.getProperty("mycelium.home"), "lamp"),
                                        config.get("colour") + " " + config.get("watts"));
                            }
                        }
                        """)
                .write(temp);
    }

    private void importLights(NodeProcess node, String version, String colour) throws Exception {
        Path features = Files.writeString(temp.resolve("features.xml"), """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
                  <repository>mvn:org.ops4j.pax.jdbc/pax-jdbc-features/1.5.7/xml/features</repository>
                  <feature name="lights" version="%s">
                    <feature>scr</feature>
                    <feature>pax-jdbc-jtds</feature>
                    <bundle>%s</bundle>
                    <config name="test.lamp">
                      colour = %s
                      watts = 40
                    </config>
                  </feature>
                </features>
                """.formatted(version, lamp().toUri(), colour));
        node.send("network", "import", features.toString(), "--yes").ok();
    }

    @Test
    void a_feature_runs_with_its_configuration_and_a_nested_feature_from_maven_central() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.founder();
            importLights(node, "1.0", "red");
            node.send("component", "load", "lights").ok();
            awaitFile(node, "lamp", "red 40");
            assertThat(node.send("felix:lb", "-s").ok().out())
                    .contains("org.ops4j.pax.jdbc.jtds", "wrap.net.sourceforge.jtds.jtds");

            node.send("node", "config", "test.lamp", "watts=60").ok();
            awaitFile(node, "lamp", "red 60");
            importLights(node, "1.1", "green");
            node.send("component", "update", "lights").ok();
            awaitFile(node, "lamp", "green 60");

            node.send("component", "unload", "lights").ok();
            assertThat(node.send("felix:lb", "-s").ok().out()).doesNotContain("test.lamp", "jtds");
        }
    }
}
