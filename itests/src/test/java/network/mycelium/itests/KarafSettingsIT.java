package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Karaf's `.cfg` files and framework properties, on real nodes.
@Tag("bundles")
class KarafSettingsIT {
    private static final String DELEGATION = "org.osgi.framework.bootdelegation";

    /// Writes what it sees at its start, and each factory configuration, to files in `karaf.data`.
    private static final String MAILER = """
            var data = java.nio.file.Path.of(System.getProperty("karaf.data"));
            java.nio.file.Files.writeString(data.resolve("start"),
                    context.getProperty("mailer.mode") + " " + context.getProperty("org.osgi.framework.bootdelegation"));
            context.registerService(org.osgi.service.cm.ManagedServiceFactory.class,
                    new org.osgi.service.cm.ManagedServiceFactory() {
                        public String getName() { return "mailer"; }
                        public void updated(String pid, java.util.Dictionary<String, ?> p) {
                            try {
                                java.nio.file.Files.writeString(data.resolve(pid), p.get("spool") + " " + p.get("login"));
                            } catch (java.io.IOException e) { throw new java.io.UncheckedIOException(e); }
                        }
                        public void deleted(String pid) { data.resolve(pid).toFile().delete(); }
                    },
                    new java.util.Hashtable<>(java.util.Map.of("service.pid", "mailer")));
            """;

    @TempDir
    Path temp;

    private static void awaitFile(NodeProcess node, String name, String... content) {
        node.await(name)
                .untilAsserted(() -> assertThat(node.home.resolve("data/karaf").resolve(name))
                        .content()
                        .contains(content));
    }

    @Test
    void a_directive_carries_a_factory_configuration_and_framework_properties() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            network.publish(
                    founder,
                    TestBundle.named("test.mailer", "1.0.0")
                            .add("Import-Package", "org.osgi.service.cm")
                            .activator(MAILER, ""));
            for (NodeProcess node : all) {
                Files.writeString(node.home.resolve("config/smtp-login"), "key-of-" + node.home.getFileName());
            }
            Path file = Files.writeString(
                    temp.resolve("mailer-eu.cfg"), "spool : ${karaf.data}/\\\n  eu\nlogin = $[secret:smtp-login]\n");
            TestNetwork.direct(
                    founder,
                    "test.mailer",
                    "--set-file",
                    file.toString(),
                    "--set",
                    "network.mycelium.framework/mailer.mode=fast",
                    "--set",
                    "network.mycelium.framework/" + DELEGATION + "=com.example.agent");
            for (NodeProcess node : all) {
                awaitFile(node, "start", "fast");
                awaitFile(node, "mailer~eu", node.home + "/data/karaf/eu key-of-" + node.home.getFileName());
            }
            assertThat(founder.send("node", "config").ok().out())
                    .contains(DELEGATION + ": it takes effect after `node restart`", "config/smtp-login")
                    .doesNotContain("key-of-");

            Files.writeString(founder.home.resolve("etc/mailer-us.cfg"), "spool = ${mailer.mode}\n");
            awaitFile(founder, "mailer~us", "fast null");
            founder.send("node", "restart").ok();
            awaitFile(founder, "start", "fast", "com.example.agent");
            founder.await("health")
                    .untilAsserted(() ->
                            assertThat(founder.send("node", "health").exit()).isZero());

            founder.send("network", "undirect", "test.mailer").ok();
            for (NodeProcess node : all) {
                node.await("the removal").until(() -> Files.notExists(node.home.resolve("state/framework.properties")));
            }
        }
    }
}
