package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the OSGi specifications promise to a bundle, on a real node.
@Tag("bundles")
class OsgiPromisesIT {
    /// Notes each start in its data area, and creates configurations at the first one. It reports what it is
    /// configured with in system properties `seen.VERSION.PID`.
    private static final String KEEPER = """
            var version = context.getBundle().getVersion().toString();
            var log = context.getDataFile("starts").toPath();
            var admin = context.getService(context.getServiceReference(org.osgi.service.cm.ConfigurationAdmin.class));
            if (!java.nio.file.Files.exists(log)) {
                admin.getConfiguration("keeper").update(new java.util.Hashtable<>(java.util.Map.of("colour", "red")));
                admin.getConfiguration("unbound", null).update(new java.util.Hashtable<>(java.util.Map.of("colour", "blue")));
                admin.createFactoryConfiguration("pool").update(new java.util.Hashtable<>(java.util.Map.of("size", 3)));
            }
            java.nio.file.Files.writeString(log, version + "\\n",
                    java.nio.file.StandardOpenOption.CREATE, java.nio.file.StandardOpenOption.APPEND);
            for (String pid : new String[] {"keeper", "unbound"}) {
                context.registerService(org.osgi.service.cm.ManagedService.class,
                        p -> System.setProperty("seen." + version + "." + pid,
                                p == null ? "none" : p.get("colour") + "/" + p.get("password")),
                        new java.util.Hashtable<>(java.util.Map.of("service.pid", pid)));
            }
            context.registerService(org.osgi.service.cm.ManagedServiceFactory.class,
                    new org.osgi.service.cm.ManagedServiceFactory() {
                        public String getName() { return "pool"; }
                        public void updated(String pid, java.util.Dictionary<String, ?> p) {
                            System.setProperty("seen." + version + ".pool", "size " + ((Integer) p.get("size") + 0));
                        }
                        public void deleted(String pid) {}
                    },
                    new java.util.Hashtable<>(java.util.Map.of("service.pid", "pool")));
            if (version.startsWith("3")) throw new IllegalStateException("broken on purpose");
            """;

    @TempDir
    Path temp;

    private NodeProcess node;

    @BeforeEach
    void start() throws IOException {
        node = NodeProcess.start(temp.resolve("home"));
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private void publish(TestBundle bundle) throws IOException {
        List<String> words =
                new ArrayList<>(List.of("repo", "publish", temp.resolve("repo").toString()));
        Path jar = bundle.write(temp.resolve("jars"));
        if (Files.exists(temp.resolve("repo"))) {
            words.addAll(
                    List.of(jar.toString(), "--key", temp.resolve("repo.pem").toString()));
            node.send(words.toArray(String[]::new)).ok();
        } else {
            node.use(jar, temp.resolve("repo"));
        }
    }

    private static TestBundle keeper(String version) {
        return TestBundle.named("test.keeper", version)
                .component("keeper")
                .add("Import-Package", "org.osgi.service.cm")
                .activator(KEEPER, "");
    }

    private void killAndStart() throws Exception {
        node.kill();
        node = NodeProcess.start(node.home);
    }

    private void awaitProperty(String name, String value) {
        await().atMost(TestNetwork.SOON)
                .untilAsserted(
                        () -> assertThat(node.send("property", name).ok().out().strip())
                                .as(name)
                                .isEqualTo(value));
    }

    private void awaitConfigured(String version, String password) {
        awaitProperty("seen." + version + ".keeper", "red/" + password);
        awaitProperty("seen." + version + ".unbound", "blue/null");
        awaitProperty("seen." + version + ".pool", "size 3");
    }

    @Test
    @Tag("smoke")
    void data_and_configurations_survive_updates_rollbacks_restarts_and_a_restore() throws Exception {
        publish(keeper("1.0.0"));
        node.send("component", "load", "keeper").ok();
        node.send("node", "config", "keeper", "password=s3cret").ok();
        awaitConfigured("1.0.0", "s3cret");

        publish(keeper("2.0.0"));
        node.send("component", "update", "keeper").ok();
        awaitConfigured("2.0.0", "s3cret");
        publish(keeper("3.0.0"));
        assertThat(node.send("component", "update", "keeper").err()).contains("broken on purpose");
        node.send("component", "rollback", "keeper").ok();
        Path starts = node.home.resolve("data/bundles/test.keeper/starts");
        assertThat(starts).hasContent("1.0.0\n2.0.0\n3.0.0\n1.0.0");

        killAndStart();
        awaitConfigured("1.0.0", "s3cret");
        assertThat(node.home.resolve("state/configurations/keeper.config"))
                .content()
                .doesNotContain("s3cret");
        assertThat(node.send("node", "config").ok().out())
                .contains("colour=red")
                .doesNotContain("s3cret");

        node.send("component", "unload", "keeper").ok();
        String backup = temp.resolve("backup").toString();
        node.send("node", "backup", backup, "--plain").ok();
        node.close();
        Path restored = temp.resolve("restored");
        Process restore = new ProcessBuilder(
                        NodeProcess.dist().resolve("mycelium").toString(),
                        "--home",
                        restored.toString(),
                        "restore",
                        backup)
                .redirectErrorStream(true)
                .start();
        String said = new String(restore.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(restore.waitFor()).as(said).isZero();
        Files.delete(restored.resolve("config/keeper.conf"));
        node = NodeProcess.start(restored);
        node.send("component", "load", "keeper@2.0.0").ok();
        awaitConfigured("2.0.0", "null");
        assertThat(restored.resolve("data/bundles/test.keeper/starts"))
                .hasContent("1.0.0\n2.0.0\n3.0.0\n1.0.0\n1.0.0\n2.0.0");
    }

    @Test
    void url_handlers_and_multi_release_jars_work_also_after_a_restart_in_the_same_process() throws Exception {
        publish(TestBundle.named("test.urls", "1.0.0")
                .component("urls")
                .add("Import-Package", "org.osgi.service.url")
                .add("Multi-Release", "true")
                .file("which", TestBundle.text("base"))
                .file("META-INF/versions/17/which", TestBundle.text("17"))
                .file("META-INF/versions/99/which", TestBundle.text("99"))
                .activator("""
                        String resource = context.getBundle().getResource("which").toString();
                        context.registerService(org.osgi.service.url.URLStreamHandlerService.class,
                                new org.osgi.service.url.AbstractURLStreamHandlerService() {
                                    public java.net.URLConnection openConnection(java.net.URL url)
                                            throws java.io.IOException {
                                        return java.net.URI.create(resource).toURL().openConnection();
                                    }
                                },
                                new java.util.Hashtable<>(java.util.Map.of("url.handler.protocol", "own")));
                        try (var in = java.net.URI.create("own:x").toURL().openStream()) {
                            System.setProperty("read", System.getProperty("read", "") + new String(in.readAllBytes()));
                        }
                        java.net.URI.create("jrt:/java.base/java/lang/Object.class").toURL().openStream().close();
                        java.net.URI.create("https://localhost/").toURL();
                        """, ""));
        node.send("component", "load", "urls").ok();
        awaitProperty("read", "17");
        node.send("node", "restart").ok();
        awaitProperty("read", "1717");
        assertThat(node.output().lines()).allMatch(line -> line.contains("ready in"));
    }

    /// Publishes an extension that answers with its version, and a component that appends it to a system property.
    private void publishExtension(String version) throws IOException {
        TestBundle extension = TestBundle.named("test.extension", version)
                .add("Fragment-Host", "system.bundle;extension:=framework")
                .add("Export-Package", "test.extension;version=" + version)
                .source("test.extension.Answer", """
                        package test.extension;
                        public class Answer { public static String get() { return "v%s"; } }""".formatted(version));
        publish(extension);
        publish(TestBundle.named("test.user", version)
                .component("user")
                .add("Import-Package", "test.extension;version=\"[%s,%<s]\"".formatted(version))
                .compiledWith(extension.write(temp.resolve("classpath")))
                .activator("""
                        System.setProperty("answer", System.getProperty("answer", "") + test.extension.Answer.get());
                        """, ""));
    }

    @Test
    void a_framework_extension_survives_restarts_and_is_replaced_by_a_new_process() throws Exception {
        publishExtension("1");
        node.send("component", "load", "user").ok();
        awaitProperty("answer", "v1");
        node.send("node", "restart").ok();
        awaitProperty("answer", "v1v1");
        killAndStart();
        awaitProperty("answer", "v1");

        node.send("component", "unload", "user").ok();
        node.send("felix:refresh").ok();
        node.send("component", "load", "user").ok();
        awaitProperty("answer", "v1v1");

        node.send("component", "unload", "user").ok();
        publishExtension("2");
        node.send("node", "restart").ok();
        await().atMost(TestNetwork.SOON)
                .until(() -> node.output()
                                .lines()
                                .filter(line -> line.contains("ready in"))
                                .count()
                        == 2);
        assertThat(node.send("component", "load", "user").err()).contains("`node stop`");
        killAndStart();
        node.send("component", "load", "user").ok();
        awaitProperty("answer", "v2");
    }
}
