package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Updates that change only the configuration of a feature, as a bundle sees them that reads it at its start.
@Tag("bundles")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FeatureConfigsIT {
    private static final String CM = "org.osgi:org.osgi.service.cm:1.6.1";

    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static NodeProcess node;
    private static Path api;

    @BeforeAll
    static void start() throws Exception {
        api = MavenCentral.fetch(List.of(CM), temp.resolve("api")).get(CM);
        network = new TestNetwork(temp);
        node = network.founder();
    }

    @AfterAll
    static void stop() throws Exception {
        network.close();
    }

    /// At each start it appends the widths of the PIDs `test.NAME*` to the file `NAME`.
    private static String bundle(String name) throws Exception {
        Path jar = TestBundle.named("test." + name, "1.0.0")
                .add("Import-Package", "org.osgi.service.cm")
                .activator("""
                        var admin = context.getService(context.getServiceReference(org.osgi.service.cm.ConfigurationAdmin.class));
                        var found = admin.listConfigurations("(service.pid=test.%s*)");
                        String widths = found == null ? "none" : java.util.Arrays.stream(found)
                                .map(one -> String.valueOf(one.getProcessedProperties(null).get("width")))
                                .sorted()
                                .collect(java.util.stream.Collectors.joining("+"));
                        java.nio.file.Files.writeString(java.nio.file.Path.of("%s"), widths + "\\n",
                                java.nio.file.StandardOpenOption.CREATE, java.nio.file.StandardOpenOption.APPEND);
                        if (widths.contains("bad")) {
                            throw new IllegalStateException("a bad width");
                        }
                        if (widths.contains("fatal")) {
                            Runtime.getRuntime().halt(1);
                        }""".formatted(name, temp.resolve(name)), "")
                .compiledWith(api)
                .write(temp.resolve(name + "-bundle"));
        return "<bundle>%s</bundle>".formatted(jar.toUri());
    }

    private static String config(String pid, String width) {
        return "<config name=\"test.%s\">width = %s</config>".formatted(pid, width);
    }

    private static String file(String pid, String width) throws IOException {
        Path file = Files.writeString(temp.resolve(width + ".cfg"), "width = " + width);
        return "<configfile finalname=\"etc/test.%s.cfg\">%s</configfile>".formatted(pid, file.toUri());
    }

    /// @param nested the content of a nested feature
    private static void publish(String name, int version, String content, String nested) throws IOException {
        Path features = Files.writeString(temp.resolve("features.xml"), """
                <features>
                  <feature name="%s" version="%d"><feature>%1$s-part</feature>%s</feature>
                  <feature name="%1$s-part" version="%2$d">%s</feature>
                </features>""".formatted(name, version, content, nested));
        node.send("network", "import", features.toString(), "--yes").ok();
    }

    @ParameterizedTest
    @CsvSource({
        "door, config, config, 2, stop-first",
        "gate, config, file, 2, stop-first",
        "hatch, file, config, 2, stop-first",
        "lid, file, file, 2, stop-first",
        "flap, nested, nested, 2, stop-first",
        "vent, config, none, none, stop-first",
        "port, config, config, 2, start-first"
    })
    void the_bundle_starts_with_the_values_of_its_version_and_a_bad_one_is_undone(
            String name, String first, String second, String width, String order) throws Exception {
        String bundle = bundle(name);
        List<String> kinds = List.of(first, second, first);
        for (int version = 1; version <= 3; version++) {
            String value = version == 3 ? "bad" : Integer.toString(version);
            String kind = kinds.get(version - 1);
            String own = kind.equals("config") ? config(name, value) : kind.equals("file") ? file(name, value) : "";
            publish(name, version, own + bundle, kind.equals("nested") ? config(name, value) : "");
        }
        node.send("component", "load", name + "@1.0.0").ok();

        node.send("component", "update", name + "@2.0.0", "--order", order).ok();
        assertThat(node.send("component", "update", name, "--order", order).err())
                .contains("a bad width", "was undone");

        assertThat(Files.readAllLines(temp.resolve(name))).containsExactly("1", width, "bad", width);
    }

    @Test
    void a_running_server_never_sees_its_configuration_deleted() throws Exception {
        Path seen = temp.resolve("seen");
        Path server = TestBundle.named("test.server", "1.0.0")
                .add("Import-Package", "org.osgi.service.cm")
                .activator("""
                        org.osgi.service.cm.ManagedService server = values -> {
                            try (var out = new java.io.FileWriter("%s", true)) {
                                out.write((values == null ? "none" : values.get("width")) + "\\n");
                            } catch (java.io.IOException e) {
                                throw new java.io.UncheckedIOException(e);
                            }
                        };
                        new java.io.File("%1$s-" + System.nanoTime()).mkdir();
                        context.registerService(org.osgi.service.cm.ManagedService.class, server,
                                new java.util.Hashtable<>(java.util.Map.of("service.pid", "test.arch")));
                        """.formatted(seen), "")
                .compiledWith(api)
                .write(temp.resolve("server"));
        String bundles = bundle("arch") + "<bundle>%s</bundle>".formatted(server.toUri());
        publish("arch", 1, config("arch", "1") + bundles, "");
        publish("arch", 2, config("arch", "2") + bundles, "");
        publish("arch", 3, config("arch", "bad") + bundles, "");
        node.send("component", "load", "arch@1.0.0").ok();

        node.send("component", "update", "arch@2.0.0").ok();
        assertThat(node.send("component", "update", "arch").err()).contains("a bad width");

        assertThat(Files.readAllLines(seen)).doesNotContain("none").endsWith("2");
        try (var starts = Files.list(temp)) {
            assertThat(starts.filter(one -> one.toString().startsWith(seen + "-")))
                    .hasSize(1);
        }
    }

    @Test
    void of_two_unrelated_features_the_same_one_wins_in_any_order() throws Exception {
        publish("oak", 1, config("elm", "oak") + bundle("elm"), "");
        publish("ash", 1, config("elm", "ash"), "");
        node.send("component", "load", "oak").ok();
        node.send("component", "load", "ash").ok();
        node.send("component", "restart", "oak").ok();
        node.send("component", "unload", "oak").ok();
        node.send("component", "load", "oak").ok();
        assertThat(Files.readAllLines(temp.resolve("elm"))).containsExactly("oak", "ash", "ash");
        assertThat(node.home.resolve("log/node.0.log")).content().contains("ash and oak both set width of test.elm");
    }

    @Test
    void a_restart_does_not_turn_the_copied_lines_of_an_edited_file_into_settings() throws Exception {
        String bundle = bundle("pane");
        publish("pane", 1, config("pane", "1") + bundle, "");
        publish("pane", 2, config("pane", "2") + bundle, "");
        node.send("component", "load", "pane@1.0.0").ok();
        Files.writeString(node.home.resolve("etc/test.pane.cfg"), "height = 5\n", StandardOpenOption.APPEND);

        node.send("component", "restart", "pane").ok();
        node.send("component", "update", "pane").ok();

        assertThat(Files.readAllLines(temp.resolve("pane"))).containsExactly("1", "1", "2");
    }

    @Test
    void a_crash_in_an_update_leaves_no_configuration_of_the_new_version() throws Exception {
        String bundle = bundle("sash");
        publish("sash", 1, bundle, "");
        publish("sash", 2, config("sash-a", "fatal") + file("sash-b", "2") + bundle, "");
        node.send("component", "load", "sash@1.0.0").ok();

        assertThat(node.run("component", "update", "sash").exit()).isNotZero();
        node.kill();
        node = network.node(node.home.getFileName().toString());

        TestNetwork.awaitActive(node, "sash");
        assertThat(Files.readAllLines(temp.resolve("sash"))).containsExactly("none", "2+fatal", "none");
        assertThat(node.home.resolve("config/test.sash-b.cfg")).doesNotExist();
    }
}
