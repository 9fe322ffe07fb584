package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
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

/// A network updates a library and extends an api while a consumer in another component keeps calling the provider.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("bundles")
class ClassSpacesIT {
    private static final String SERVICE = "t.api.Weather";

    @TempDir
    Path temp;

    @Test
    void a_library_and_an_api_are_updated_rolled_back_and_restored_on_all_nodes() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(3);
            NodeProcess operator = all.getFirst();
            Path lib = library("1.0.0");
            Path api = api("1.0", "");
            for (Path jar : List.of(lib, api, provider("1.0", api, lib, ""), consumer(api))) {
                network.publish(operator, jar);
            }
            direct(operator, "weather@1.0.0");
            direct(operator, "display");
            awaitAnswer(all, "weather 1.0 with lib 1.0.0");

            network.publish(operator, library("1.0.1"));
            direct(operator, "t.lib@1.0.1", "--from", "1.0.0", "--canaries", "1", "--window", "1");
            awaitAnswer(all, "weather 1.0 with lib 1.0.1");

            Path extended = api("1.1", "default String wind() { return \" and wind\"; }");
            for (Path jar : List.of(library("1.1.0"), extended, provider("1.1", extended, lib, " + wind()"))) {
                network.publish(operator, jar);
            }
            direct(operator, "weather@1.1.0", "--from", "1.0.0", "--canaries", "1", "--window", "1");
            awaitAnswer(all, "weather 1.1 with lib 1.1.0 and wind");

            operator.send("network", "rollback", "weather").ok();
            awaitAnswer(all, "weather 1.0 with lib 1.0.1");

            for (NodeProcess node : all) {
                node.kill();
                Files.delete(node.home.resolve("answer"));
            }
            List<NodeProcess> restarted = network.nodes("founder", "node1", "node2");
            awaitAnswer(restarted, "weather 1.0 with lib 1.0.1");
        }
    }

    private static void awaitAnswer(List<NodeProcess> all, String answer) {
        for (NodeProcess node : all) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(node.home.resolve("answer")).hasContent(answer));
        }
    }

    private Path library(String version) throws Exception {
        return TestBundle.named("t.lib", version)
                .add("Export-Package", "t.lib;version=" + version)
                .source(
                        "t.lib.Lib",
                        "package t.lib; public class Lib { public static String version() { return \"%s\"; } }"
                                .formatted(version))
                .write(temp);
    }

    private Path api(String version, String methods) throws Exception {
        return TestBundle.named("t.api", version + ".0")
                .add("Export-Package", "t.api;version=" + version)
                .source(SERVICE, "package t.api; public interface Weather { String today(); %s }".formatted(methods))
                .write(temp);
    }

    private Path provider(String version, Path api, Path lib, String more) throws Exception {
        return TestBundle.named("t.weather", version + ".0")
                .component("weather")
                .compiledWith(api)
                .compiledWith(lib)
                .add("Import-Package", "t.api;version=\"[%1$s,%1$s.1)\",t.lib;version=\"[%1$s,2)\"".formatted(version))
                .add("Provide-Capability", "osgi.service;objectClass:List<String>=\"" + SERVICE + "\"")
                .activator("""
                        context.registerService(t.api.Weather.class, new t.api.Weather() {
                            public String today() { return "weather %s with lib " + t.lib.Lib.version()%s; }
                        }, null);""".formatted(version, more), "")
                .write(temp);
    }

    /// Writes the answer of each provider that it finds into the node's home.
    private Path consumer(Path api) throws Exception {
        return TestBundle.named("t.display", "1.0.0")
                .component("display")
                .compiledWith(api)
                .add("Import-Package", "t.api;version=\"[1.0,2)\",org.osgi.util.tracker")
                .add("Require-Capability", "osgi.service;filter:=\"(objectClass=" + SERVICE + ")\";effective:=active")
                .activator("""
                        new org.osgi.util.tracker.ServiceTracker<t.api.Weather, Object>(context, t.api.Weather.class, null) {
                            public Object addingService(org.osgi.framework.ServiceReference<t.api.Weather> found) {
                                try {
                                    return java.nio.file.Files.writeString(
                                            java.nio.file.Path.of(context.getProperty("mycelium.home"), "answer"),
                                            context.getService(found).today());
                                } catch (java.io.IOException e) {
                                    throw new java.io.UncheckedIOException(e);
                                }
                            }
                        }.open();""", "")
                .write(temp);
    }
}
