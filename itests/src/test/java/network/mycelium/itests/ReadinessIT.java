package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What operators see of a DS component that fails, waits for a service, or is stopped.
@Tag("bundles")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadinessIT {
    private static final String MESSAGE = "cannot poll " + "a-long-address/".repeat(30);
    private static final String EXCEPTION =
            "java.lang.IllegalStateException: " + MESSAGE + ", caused by java.io.IOException: no disk";

    @TempDir
    Path temp;

    /// One immediate DS component without a service or a metatype. It throws in `activate` if `colour` is `bad`.
    private static TestBundle weather(String version, String colour) {
        return TestNetwork.weather(version)
                .add("Service-Component", "OSGI-INF/poller.xml")
                .file("OSGI-INF/poller.xml", TestBundle.text("""
                        <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="poller" immediate="true">
                          <implementation class="test.Poller"/>
                          <property name="colour" value="%s"/>
                          <reference name="admin" interface="org.osgi.service.cm.ConfigurationAdmin"/>
                        </scr:component>""".formatted(colour)))
                .source("test.Poller", """
                        package test;
                        public class Poller {
                            public void activate(java.util.Map<String, Object> properties) {
                                if (properties.get("colour").equals("bad")) {
                                    throw new IllegalStateException("%s", new java.io.IOException("no disk"));
                                }
                            }
                        }""".formatted(MESSAGE));
    }

    private static JSONObject weather(NodeProcess node) throws Exception {
        return rows(node, "component", "list").getFirst();
    }

    private static void awaitState(NodeProcess node, String state) {
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(weather(node).getString("state")).isEqualTo(state));
    }

    private static String health(NodeProcess node) throws Exception {
        NodeProcess.Answer answer = node.send("node", "health");
        return answer.out() + answer.err();
    }

    /// A scenario of [SharedNodesIT].
    static void stopABrokenVersionAtTheCanary(TestNetwork network, List<NodeProcess> all) throws Exception {
        NodeProcess founder = all.getFirst();
        network.publish(founder, weather("3.0.0", "blue"));
        network.publish(founder, weather("3.1.0", "bad"));
        TestNetwork.direct(founder, "weather@3.0.0", "--set", "shade=dark");
        TestNetwork.awaitVersion(all, "3.0.0");
        assertThat(all.getLast().send("node", "config").ok().out()).contains("shade=dark");

        TestNetwork.direct(
                founder, "weather@3.1.0", "--from", "3.0.0", "--canaries", "1", "--window", "8", "--failures", "0");
        for (NodeProcess node : all) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(node.send("network", "status")
                                    .ok()
                                    .out()
                                    .lines()
                                    .filter(line -> line.startsWith("weather")))
                            .hasSize(all.size())
                            .allSatisfy(line -> assertThat(line).contains(" 3.0.0 ", EXCEPTION)));
        }
        TestNetwork.awaitVersion(all, "3.0.0");
        long tried = 0;
        for (NodeProcess node : all) {
            tried += node.send("component", "diag", "weather").ok().out().contains(EXCEPTION) ? 1 : 0;
        }
        assertThat(tried).as("nodes that tried 3.1.0").isEqualTo(1);
    }

    @Test
    void a_component_that_uses_the_manager_is_restored_without_a_failure() throws Exception {
        TestBundle user = TestNetwork.weather("1.0.0")
                .add("Service-Component", "OSGI-INF/user.xml")
                .file("OSGI-INF/user.xml", TestBundle.text("""
                        <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="user" immediate="true">
                          <implementation class="test.User"/>
                          <reference name="manager" interface="network.mycelium.component.ComponentManager"/>
                        </scr:component>"""))
                .source("test.User", """
                        package test;
                        import org.osgi.service.component.ComponentContext;
                        public class User {
                            public void activate(ComponentContext context) {
                                java.util.Objects.requireNonNull(context.locateService("manager"));
                            }
                        }""")
                .add("Import-Package", "org.osgi.service.component");
        try (var node = NodeProcess.start(temp.resolve("home"))) {
            node.use(user.write(temp), temp.resolve("repository"));
            node.send("component", "load", "weather").ok();
            node.terminate();
        }
        try (var node = NodeProcess.start(temp.resolve("home"))) {
            awaitState(node, "ACTIVE");
            assertThat(node.send("component", "history").ok().out()).doesNotContainIgnoringCase("failed");
            assertThat(node.send("node", "log").ok().out()).doesNotContain("Could not obtain lock");
        }
    }

    @Test
    void failures_and_missing_services_show_everywhere_and_heal() throws Exception {
        try (var node = NodeProcess.start(temp.resolve("home"))) {
            node.use(weather("1.0.0", "blue").write(temp), temp.resolve("repository"));
            node.use(weather("1.1.0", "bad").write(temp), temp.resolve("repository"));
            assertThat(node.send("component", "load", "weather").err()).contains(EXCEPTION);
            assertThat(node.send("component", "diag", "weather").ok().out())
                    .contains("not loaded", "version 1.1.0", EXCEPTION, "at test.Poller.activate(Poller.java:5)");
            assertThat(node.send("component", "diag", "nosuch").err())
                    .contains("No bundle or DS component nosuch is installed");
            node.send("component", "load", "weather@1.0.0").ok();

            node.send("node", "config", "poller", "colour=red").ok();
            assertThat(health(node)).doesNotContain("poller");
            node.send("node", "config", "poller", "colour=bad").ok();
            awaitState(node, "FAILED");
            // Past the restarts after which a failing version is given up.
            await().atMost(SOON)
                    .until(() -> new JSONObject(node.send("component", "info", "weather", "--json")
                                            .ok()
                                            .out())
                                    .getInt("restarts")
                            > 3);
            await().atMost(SOON).untilAsserted(() -> {
                assertThat(node.send("component", "list").ok().out()).contains("FAILED", EXCEPTION);
                assertThat(health(node)).contains("no disk", "component diag weather");
                assertThat(node.send("component", "diag", "poller").ok().out())
                        .contains("Caused by: java.io.IOException: no disk");
            });

            assertThat(node.send("node", "config", "poller", "admin.target=a=b").err())
                    .contains("invalid filter");
            node.send("node", "config", "poller", "colour=", "admin.target=(a=b)")
                    .ok();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(weather(node).getString("problem"))
                            .contains("waits for service org.osgi.service.cm.ConfigurationAdmin (a=b)"));
            node.send("node", "config", "poller", "admin.target=").ok();
            awaitState(node, "ACTIVE");
        }
    }

    @Test
    void an_operators_stop_is_obeyed_and_is_no_failure() throws Exception {
        try (var node = NodeProcess.start(temp.resolve("home"))) {
            node.use(weather("1.0.0", "blue").write(temp), temp.resolve("repository"));
            node.send("component", "load", "weather").ok();
            String id = node.send("component", "diag", "weather")
                    .ok()
                    .out()
                    .replaceAll("(?s).*test.weather 1.0.0 \\((\\d+)\\).*", "$1");
            for (int i = 0; i < 5; i++) {
                node.send("felix:stop", id).ok();
                assertThat(node.send("component", "list").ok().out()).contains("STOPPED", "felix:start " + id);
                assertThat(health(node)).contains("stopped by an operator");
                node.send("felix:start", id).ok();
                awaitState(node, "ACTIVE");
            }
            assertThat(node.send("component", "history", "weather").ok().out())
                    .doesNotContain("FAILED", "RESTARTED", "QUARANTINED");
        }
    }
}
