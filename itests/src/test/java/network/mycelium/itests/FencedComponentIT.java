package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What must run once does, also when its node is killed or frozen, and nowhere where nobody gives it a fence.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class FencedComponentIT {
    @TempDir
    Path temp;

    /// One moment in which a node served.
    ///
    /// @param nanos by a clock that all processes of the machine share
    private record Served(long nanos, long token, String node) {
        static Served parse(String line) {
            String[] words = line.split(" ");
            return new Served(Long.parseLong(words[0]), Long.parseLong(words[1]), words[2]);
        }
    }

    private Path log() {
        return temp.resolve("served");
    }

    /// Writes down every few milliseconds that it serves, if it has its fence.
    private TestBundle single() {
        return TestBundle.named("test.single", "1.0.0")
                .component("single")
                .add("Import-Package", "network.mycelium.component.fence")
                .source("test.single.Server", """
                        package test.single;
                        import java.nio.file.*;
                        import network.mycelium.component.fence.*;
                        public class Server extends Thread {
                            private static Server current;
                            private final Fencing fencing;
                            private final String node;
                            public static void begin(org.osgi.framework.BundleContext context) {
                                current = new Server(
                                        context.getService(context.getServiceReference(Fencing.class)),
                                        Path.of(context.getProperty("mycelium.home")).getFileName().toString());
                                current.start();
                            }
                            public static void end() throws InterruptedException {
                                current.interrupt();
                                current.join();
                            }
                            public Server(Fencing fencing, String node) { this.fencing = fencing; this.node = node; }
                            private long token() {
                                return fencing.held(Fencing.COMPONENT + "single").map(Fence::token).orElse(0L);
                            }
                            public void run() {
                                try {
                                    while (!isInterrupted()) {
                                        // It may stand still between any two lines, and lose its fence meanwhile.
                                        long before = token();
                                        long now = System.nanoTime();
                                        if (before != 0 && before == token()) {
                                            Files.writeString(Path.of("%s"), now + " " + before + " " + node + "\\n",
                                                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                                        }
                                        Thread.sleep(5);
                                    }
                                } catch (InterruptedException | java.io.IOException e) {
                                    return;
                                }
                            }
                        }
                        """.formatted(log()))
                .activator("Server.begin(context);", "Server.end();");
    }

    private List<Served> served() throws IOException {
        return Files.exists(log())
                ? Files.readAllLines(log()).stream().map(Served::parse).toList()
                : List.of();
    }

    /// Waits until somebody has served after now.
    private String awaitServer() throws IOException {
        long now = System.nanoTime();
        await().atMost(SOON).until(() -> served().stream().anyMatch(one -> one.nanos() > now));
        return served().getLast().node();
    }

    private static JSONObject component(NodeProcess node) throws IOException {
        return rows(node, "component", "list").stream()
                .filter(row -> row.getString("name").equals("single"))
                .findFirst()
                .orElse(new JSONObject());
    }

    /// All nodes know why it does not run, and the one that should run it is not well.
    private static void awaitRefusal(List<NodeProcess> all) {
        String why = "this network has no fencing authority: it has no primary spore; --unfenced runs it";
        await().atMost(SOON).untilAsserted(() -> {
            var health = new StringBuilder();
            for (NodeProcess node : all) {
                assertThat(rows(node, "network", "directives"))
                        .filteredOn(row -> row.getString("component").equals("single"))
                        .singleElement()
                        .satisfies(
                                row -> assertThat(row.getString("not followed")).contains(why));
                assertThat(component(node).optString("problem")).contains("it must run once");
                health.append(node.send("node", "health").err());
            }
            assertThat(health).contains(why);
        });
    }

    @Test
    void one_node_runs_it_and_another_one_after_that_was_killed_or_frozen_but_never_two() throws Exception {
        try (var network = new TestNetwork(temp);
                var authority = new SimulatedAuthority()) {
            List<NodeProcess> all = new ArrayList<>(network.network(3));
            NodeProcess founder = all.getFirst();
            network.publish(founder, single());
            network.publish(founder, authority.bundle());
            // So that all have its bundle, also when those have gone who keep it for the network.
            direct(founder, "single");
            for (NodeProcess node : all) {
                await().atMost(SOON)
                        .until(() -> component(node).optString("state").equals("ACTIVE"));
            }
            direct(founder, "single", "--once");
            awaitRefusal(all);
            assertThat(served()).isEmpty();

            direct(founder, "authority");
            String first = awaitServer();
            NodeProcess killed = byName(all, first);
            assertThat(byName(all, first).send("component", "list").ok().out()).contains("single");
            killed.kill();
            all.remove(killed);
            long begin = System.nanoTime();
            String second = awaitServer();
            System.out.printf("taken over from a killed node after %.1f s%n", (System.nanoTime() - begin) / 1e9);
            assertThat(second).isNotEqualTo(first);

            NodeProcess frozen = byName(all, second);
            all.remove(frozen);
            frozen.freeze();
            begin = System.nanoTime();
            String third = awaitServer();
            System.out.printf("taken over from a frozen node after %.1f s%n", (System.nanoTime() - begin) / 1e9);
            assertThat(third).isEqualTo(all.getFirst().home.getFileName().toString());
            frozen.resume();
            await().atMost(SOON)
                    .until(() -> !component(frozen).optString("state").equals("ACTIVE"));
            assertThat(awaitServer()).isEqualTo(third);
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(
                                    frozen.send("component", "load", "single").err())
                            .contains("may not run here now"));

            List<Served> log = new ArrayList<>(served());
            log.sort(Comparator.comparingLong(Served::nanos));
            assertThat(log)
                    .extracting(Served::token)
                    .as("whoever came later served alone")
                    .isSorted();
            // Before that a node that stood still may have lost its fence to another one.
            assertThat(log.stream().map(Served::node)).containsSubsequence(first, second, third);
            assertThat(log.getLast().token() >> 40).as("the authority's epoch").isEqualTo(7);
        }
    }

    private static NodeProcess byName(List<NodeProcess> all, String name) {
        return all.stream()
                .filter(node -> node.home.getFileName().toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_node_alone_gives_itself_fences_that_outlive_its_death_until_there_is_a_second_node() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess founder = network.founder();
            network.publish(founder, single());
            direct(founder, "single", "--once");
            awaitServer();
            long token = served().getLast().token();
            founder.kill();
            NodeProcess again = network.node("founder");
            awaitServer();
            assertThat(served().getLast().token()).isGreaterThan(token);

            long kept = served().getLast().token();
            again.send("node", "config", "network.mycelium.component.director", "patience.seconds=9")
                    .ok();
            await().atMost(SOON)
                    .until(() -> again.send("node", "config", "network.mycelium.component.director")
                            .ok()
                            .out()
                            .contains("9"));
            awaitServer();
            assertThat(served().getLast().token())
                    .as("settings change while it runs")
                    .isEqualTo(kept);

            NodeProcess second = network.member(again, "second");
            awaitRefusal(List.of(again, second));
            assertThat(component(again).optString("state")).isNotEqualTo("ACTIVE");

            direct(again, "single", "--once", "--unfenced");
            await().atMost(SOON)
                    .until(() -> component(again).optString("state").equals("ACTIVE")
                            || component(second).optString("state").equals("ACTIVE"));
            assertThat(again.send("network", "directives").ok().out()).contains("unfenced");
        }
    }
}
