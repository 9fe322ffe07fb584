package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A user's Karaf feature on real nodes, with CXF, Blueprint and Pax JDBC from Maven Central.
@Tag("bundles")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FeaturesIT {
    private static final String CM = "org.osgi:org.osgi.service.cm:1.6.1";

    @TempDir
    Path temp;

    private final Map<NodeProcess, Integer> ports = new HashMap<>();

    private String features(String version, String more) throws Exception {
        Files.writeString(temp.resolve("source.cfg"), """
                osgi.jdbc.driver.class = org.h2.Driver
                url = jdbc:h2:mem:orders
                dataSourceName = orders
                pool = hikari
                """);
        Files.writeString(temp.resolve("notes.txt"), "notes of " + version);
        return Files.writeString(temp.resolve("features.xml"), """
                <features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
                  <repository>mvn:org.ops4j.pax.jdbc/pax-jdbc-features/1.5.7/xml/features</repository>
                  <repository>mvn:org.apache.cxf.karaf/apache-cxf/3.6.10/xml/features</repository>
                  <feature name="orders" version="%s">
                    <feature>aries-blueprint</feature>
                    <feature>cxf-jaxrs</feature>
                    <feature>pax-jdbc-h2</feature>
                    <feature>pax-jdbc-config</feature>
                    <feature>pax-jdbc-pool-hikaricp</feature>
                    <config name="test.orders">greeting = ${no.such.property:-hello}</config>
                    <config name="org.ops4j.pax.web">org.ops4j.pax.web.listening.addresses = 127.0.0.1</config>
                    <configfile finalname="${karaf.etc}/org.ops4j.datasource-orders.cfg">file:source.cfg</configfile>
                    <configfile finalname="/etc/notes.txt">file:notes.txt</configfile>
                    <bundle>%s</bundle>%s
                  </feature>
                </features>
                """.formatted(
                        version, OrdersBundle.write(temp, version, false).toUri(), more))
                .toString();
    }

    private void awaitAnswer(NodeProcess node, String expected) {
        URI orders = URI.create("http://127.0.0.1:%d/cxf/orders".formatted(ports.get(node)));
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    try (InputStream in = orders.toURL().openStream()) {
                        assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                                .isEqualTo(expected);
                    }
                });
    }

    private static List<String> bundles(NodeProcess node) throws IOException {
        return node.send("felix:lb", "-s").ok().out().lines().toList();
    }

    /// Writes what Configuration Admin stores, and what it delivers, into the file `lamp` of the node's home.
    private Path lamp() throws Exception {
        return TestBundle.named("test.lamp", "1.0.0")
                .add("Import-Package", "org.osgi.service.cm")
                .activator("""
                        var admin = context.getService(context.getServiceReference(org.osgi.service.cm.ConfigurationAdmin.class));
                        Object stored = admin.getConfiguration("test.lamp", "?").getProperties().get("watts");
                        org.osgi.service.cm.ManagedService lamp = values -> {
                            try {
                                java.nio.file.Files.writeString(
                                        java.nio.file.Path.of(context.getProperty("mycelium.home"), "lamp"),
                                        values == null ? "none" : (stored instanceof Integer) + " " + values.get("colour")
                                                + " " + values.get("watts") + " " + values.get("shade"));
                            } catch (java.io.IOException e) {
                                throw new java.io.UncheckedIOException(e);
                            }
                        };
                        context.registerService(org.osgi.service.cm.ManagedService.class, lamp,
                                new java.util.Hashtable<>(java.util.Map.of("service.pid", "test.lamp")));
                        """, "")
                .compiledWith(
                        MavenCentral.fetch(List.of(CM), temp.resolve("api")).get(CM))
                .write(temp);
    }

    private void importLights(NodeProcess node, String version) throws Exception {
        Files.writeString(temp.resolve("manual.txt"), "manual " + version);
        Path features = Files.writeString(temp.resolve("lights.xml"), """
                <features>
                  <feature name="lamp" version="1"><bundle>%s</bundle>
                    <config name="test.lamp">
                      colour = "white"
                      watts = I"40"
                    </config>
                  </feature>
                  <feature name="lights" version="%s"><feature>lamp</feature>
                    <config name="test.lamp">colour = ${no.such.property:-red}</config>
                    <config name="test.lamp" append="true">{"colour": "grey", "shade": "silk"}</config>
                    <configfile finalname="${karaf.data}/a/manual.txt" override="true">file:manual.txt</configfile>
                  </feature>
                </features>
                """.formatted(lamp().toUri(), version));
        node.send("network", "import", features.toString(), "--yes").ok();
    }

    private static void awaitLamp(NodeProcess node, String state) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(node.home.resolve("lamp")).hasContent(state));
    }

    @Test
    void an_imported_feature_runs_again_after_a_restore_of_the_only_node() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.founder();
            importLights(node, "1");
            TestNetwork.direct(node, "lights");
            awaitLamp(node, "true red 40 silk");
            String backup = temp.resolve("backup").toString();
            node.run("node", "backup", backup, "--plain").ok();
            node.terminate();
            Files.move(node.home, temp.resolve("lost"));

            node.run("restore", backup).ok();

            awaitLamp(network.node(node.home.getFileName().toString()), "true red 40 silk");
        }
    }

    @Test
    void the_configurations_of_features_are_layered_and_leave_nothing_behind() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.founder();
            importLights(node, "1");
            node.send("component", "load", "lights").ok();
            awaitLamp(node, "true red 40 silk");
            node.send("network", "direct", "lamp", "--set", "test.lamp/colour=blue")
                    .ok();
            awaitLamp(node, "true blue 40 silk");
            // Bundles that read Karaf's file get the same values, and the file overrides nothing until it is edited.
            Path copy = node.home.resolve("etc/test.lamp.cfg");
            node.await("the copy")
                    .untilAsserted(
                            () -> assertThat(copy).content().contains("\ncolour = blue\nshade = silk\nwatts = 40\n"));
            Files.writeString(copy, Files.readString(copy).replace("silk", "paper"));
            awaitLamp(node, "true blue 40 paper");
            TestNetwork.direct(node, "lamp", "--set", "test.lamp/colour=green");
            awaitLamp(node, "true green 40 paper");
            TestNetwork.direct(node, "lamp", "--set", "test.lamp/colour=blue");
            Files.delete(copy);
            awaitLamp(node, "true blue 40 silk");
            node.send("node", "config", "test.lamp", "watts=60").ok();
            awaitLamp(node, "true blue 60 silk");
            Files.delete(node.home.resolve("config/test.lamp.conf"));
            awaitLamp(node, "true blue 40 silk");

            Path manual = node.home.resolve("data/karaf/a/manual.txt");
            assertThat(manual).hasContent("manual 1");
            Files.writeString(manual, "mine");
            importLights(node, "2");
            node.send("component", "update", "lights").ok();
            assertThat(manual).hasContent("manual 2");
            assertThat(manual.resolveSibling("manual.txt.edited")).hasContent("mine");

            node.send("component", "unload", "lights").ok();
            awaitLamp(node, "true blue 40 null");
            assertThat(manual).doesNotExist();
            node.send("network", "undirect", "lamp").ok();
            await().atMost(SOON).untilAsserted(() -> {
                assertThat(bundles(node)).noneMatch(bundle -> bundle.contains("karaf"));
                assertThat(node.send("node", "config").ok().out()).doesNotContain("test.lamp");
            });
        }
    }

    @Test
    void an_application_is_directed_updated_and_removed() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess first = all.getFirst();
            NodeProcess second = all.getLast();
            Path broken = TestBundle.named("test.broken", "1.0.0")
                    .add("Import-Package", "test.absent")
                    .write(temp);
            NodeProcess.Answer refused = first.send(
                    "network", "import", features("1.0.0", "<bundle>" + broken.toUri() + "</bundle>"), "--yes");
            assertThat(refused.err()).contains("features.xml, line 4", "package test.absent", "Nothing was published");
            assertThat(rows(first, "repo", "search", "cxf")).isEmpty();

            String said =
                    first.send("network", "import", features("1.0.0", "")).ok().out();
            assertThat(said.lines().filter(line -> line.startsWith("Warning"))).hasSizeLessThanOrEqualTo(3);
            List<List<String>> before = new ArrayList<>();
            for (NodeProcess node : all) {
                before.add(bundles(node));
                try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                    ports.put(node, free.getLocalPort());
                }
                Files.writeString(
                        node.home.resolve("config/org.ops4j.pax.web.cfg"),
                        "org.osgi.service.http.port = " + ports.get(node));
            }
            first.send("network", "direct", "orders@1.0.0").ok();
            all.forEach(node -> awaitAnswer(node, "hello 1.0.0"));

            assertThat(first.home.resolve("log/node.0.log"))
                    .content()
                    .contains("HikariPool-1")
                    .doesNotContain("HikariPool-2");

            Path edited = Files.writeString(first.home.resolve("config/notes.txt"), "mine");
            first.send("network", "import", features("1.1.0", "")).ok();
            assertThat(first.send("component", "plan", "update", "orders").ok().out())
                    .containsPattern("would restart +none");
            first.send("network", "direct", "orders@1.1.0", "--set", "test.orders/greeting=welcome")
                    .ok();
            // The database has both rows only if its pool kept running.
            all.forEach(node -> awaitAnswer(node, "welcome 1.0.0 1.1.0"));
            assertThat(edited).hasContent("mine");
            assertThat(second.home.resolve("config/notes.txt")).hasContent("notes of 1.1.0");

            first.send("network", "undirect", "orders").ok();
            for (NodeProcess node : all) {
                await().atMost(SOON).untilAsserted(() -> {
                    assertThat(bundles(node)).isEqualTo(before.get(all.indexOf(node)));
                    assertThat(node.send("node", "config").ok().out())
                            .doesNotContain("test.orders", "org.ops4j.datasource", ".mycelium.feature");
                });
                assertThat(node.home.resolve("config/org.ops4j.datasource-orders.cfg"))
                        .doesNotExist();
            }
            assertThat(edited).hasContent("mine");
            assertThat(second.home.resolve("config/notes.txt")).doesNotExist();
        }
    }
}
