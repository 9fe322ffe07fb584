package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A network sets a component of Declarative Services that requires its configuration.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("directives")
class DirectedSettingsIT {
    private static final String PID = "weather.station";

    @TempDir
    Path temp;

    /// Writes into the home what it is set to, and when its class was loaded.
    private static TestBundle weather(String version) {
        return TestBundle.named("test.weather", version)
                .component("weather")
                .add("Provide-Capability", "osgi.service;objectClass:List<String>=\"java.util.function.Supplier\"")
                .add("Import-Package", "org.osgi.framework")
                .add("Service-Component", "OSGI-INF/station.xml")
                .file("OSGI-INF/station.xml", TestBundle.text("""
                        <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="weather.station"
                          immediate="true" configuration-policy="require" activate="set" modified="set">
                          <implementation class="test.weather.Station"/>
                          <service><provide interface="java.util.function.Supplier"/></service>
                        </scr:component>"""))
                .file("OSGI-INF/metatype/station.xml", TestBundle.text("""
                        <MetaData><OCD id="c"><AD id="quota" type="Integer" min="1" default="1"/></OCD>\
                        <Designate pid="weather.station"><Object ocdref="c"/></Designate></MetaData>"""))
                .source("test.weather.Station", """
                        package test.weather;
                        public class Station implements java.util.function.Supplier<String> {
                            private static final long LOADED = System.nanoTime();
                            public void set(org.osgi.framework.BundleContext context, java.util.Map<String, Object> to)
                                    throws Exception {
                                Object quota = to.get("quota");
                                java.nio.file.Path home = java.nio.file.Path.of(context.getProperty("mycelium.home"));
                                java.nio.file.Files.writeString(home.resolve("set.new"),
                                        quota + " " + quota.getClass().getSimpleName() + " " + LOADED);
                                java.nio.file.Files.move(home.resolve("set.new"), home.resolve("set"),
                                        java.nio.file.StandardCopyOption.REPLACE_EXISTING);
                            }
                            public String get() { return ""; }
                        }""");
    }

    private static String set(NodeProcess node) throws Exception {
        Path file = node.home.resolve("set");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private static void awaitSet(NodeProcess node, int quota) {
        await().atMost(SOON).untilAsserted(() -> assertThat(set(node)).startsWith(quota + " Integer "));
    }

    private static JSONObject component(NodeProcess node) throws Exception {
        List<JSONObject> rows = rows(node, "component", "list");
        return rows.isEmpty() ? new JSONObject() : rows.getFirst();
    }

    private static void awaitNoProblem(NodeProcess node) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(component(node).optString("problem", "none is there"))
                        .isEmpty());
    }

    private static void awaitWaiting(NodeProcess node) {
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(component(node).optString("problem")).isEqualTo("waits for configuration " + PID));
    }

    @Test
    void settings_come_with_a_directive_also_to_who_joins_later_and_go_with_it() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = new ArrayList<>(network.network(2));
            NodeProcess founder = all.get(0);
            NodeProcess member = all.get(1);
            network.publish(founder, weather("1.0.0"));
            direct(founder, "weather");
            awaitWaiting(founder);
            awaitWaiting(member);
            assertThat(component(member).getString("state")).isEqualTo("ACTIVE");
            await().atMost(SOON).until(() -> {
                NodeProcess.Answer health = founder.send("node", "health");
                return (health.out() + health.err()).contains("waits for configuration " + PID);
            });

            for (String[] bad : new String[][] {
                {"quoat=1", "it has no setting quoat. There are: weather.station/quota"},
                {"quota=much", "quota takes a whole number from 1 to 2147483647, not much"},
                {"quota=0", "from 1"},
                {"token=x", "looks secret"},
                {"quota", "KEY=VALUE"}
            }) {
                assertThat(founder.send("network", "direct", "weather", "--set", bad[0], "--force")
                                .err())
                        .contains(bad[1]);
            }
            direct(founder, "weather", "--set", "quota=10");
            awaitSet(founder, 10);
            awaitSet(member, 10);
            awaitNoProblem(member);
            assertThat(member.send("network", "directives").ok().out()).contains("weather.station/quota=10");

            NodeProcess later = network.member(founder, "later");
            awaitSet(later, 10);

            member.send("node", "config", PID, "quota=5").ok();
            awaitSet(member, 5);
            String before = set(founder);
            direct(founder, "weather", "--set", PID + "/quota=20");
            awaitSet(founder, 20);
            awaitSet(later, 20);
            assertThat(set(founder).split(" ")[2]).isEqualTo(before.split(" ")[2]);
            assertThat(set(member)).startsWith("5 ");

            later.kill();
            Files.delete(later.home.resolve("set"));
            founder.kill();
            member.kill();
            NodeProcess alone = network.add(NodeProcess.start(later.home));
            awaitSet(alone, 20);
            awaitNoProblem(alone);
            NodeProcess set = network.add(NodeProcess.start(member.home));
            NodeProcess again = network.add(NodeProcess.start(founder.home));

            direct(again, "weather");
            awaitWaiting(again);
            awaitWaiting(alone);
            awaitNoProblem(set);
        }
    }

    @Test
    void in_a_roll_out_a_node_is_set_anew_when_it_is_its_turn() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            network.publish(founder, weather("1.0.0"));
            direct(founder, "weather@1.0.0", "--set", "quota=10");
            awaitSet(all.get(0), 10);
            awaitSet(all.get(1), 10);

            network.publish(founder, weather("2.0.0"));
            String[] rollout = {
                "weather@2.0.0", "--from", "1.0.0", "--canaries", "1", "--set", "quota=20", "--window", "600"
            };
            direct(founder, rollout);
            await().atMost(SOON)
                    .until(() ->
                            set(all.get(0)).startsWith("20 ") || set(all.get(1)).startsWith("20 "));
            NodeProcess second = set(all.get(0)).startsWith("20 ") ? all.get(1) : all.get(0);
            assertThat(set(second)).startsWith("10 ");
            assertThat(TestNetwork.versions(second)).containsExactly("1.0.0");

            rollout[rollout.length - 1] = "0";
            direct(founder, rollout);
            awaitSet(second, 20);
            TestNetwork.awaitVersion(all, "2.0.0");
        }
    }
}
