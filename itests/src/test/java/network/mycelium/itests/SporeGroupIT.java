package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The primary spore on real nodes: it comes about by itself, lives on when they die, and gives fences.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class SporeGroupIT {
    private static final String LINE = "primary spore: ";

    @TempDir
    Path temp;

    private static String name(NodeProcess node) {
        return node.home.getFileName().toString();
    }

    /// What each node says of its part in the group, as one of them sees it.
    private static Map<String, String> parts(NodeProcess seer) throws Exception {
        Map<String, String> parts = new TreeMap<>();
        for (JSONObject row : rows(seer, "network", "nodes")) {
            for (Object line : row.getJSONArray("status")) {
                if (line.toString().startsWith(LINE)) {
                    parts.put(row.getString("node"), line.toString().substring(LINE.length()));
                }
            }
        }
        return parts;
    }

    /// Waits until one node leads a group of so many.
    private static NodeProcess awaitLeader(List<NodeProcess> all, int members) {
        List<NodeProcess> leaders = new ArrayList<>();
        await().atMost(SOON.multipliedBy(3)).untilAsserted(() -> {
            leaders.clear();
            Map<String, String> parts = parts(all.getFirst());
            for (NodeProcess node : all) {
                String part = parts.getOrDefault(name(node), "");
                if (part.startsWith("leads") && part.replaceAll(".* of ", "").split(" ").length == members) {
                    leaders.add(node);
                }
            }
            assertThat(leaders).as(parts.toString()).hasSize(1);
        });
        return leaders.getFirst();
    }

    /// Waits until the group accepts writes again after a fault.
    private static void awaitPut(NodeProcess node, String value) {
        await().atMost(SOON)
                .until(() -> node.send("spore", "put", "test/key", value).exit() == 0);
    }

    private static void awaitValue(NodeProcess node, String value) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                node.send("spore", "get", "test/key").ok().out())
                        .contains(value));
    }

    /// Has these nodes fetch a component's bundle. The network keeps that for the death of a third of its nodes, and
    /// the two that die here may be just its two keepers.
    private static void spread(List<NodeProcess> nodes, String component) throws Exception {
        for (NodeProcess node : nodes) {
            TestNetwork.awaitOffered(node, component);
            node.send("component", "load", component).ok();
            node.send("component", "unload", component).ok();
        }
    }

    private static NodeProcess awaitRunner(List<NodeProcess> all, String component) {
        List<NodeProcess> runners = new ArrayList<>();
        await().atMost(SOON.multipliedBy(2)).untilAsserted(() -> {
            runners.clear();
            runners.addAll(running(all, component));
            assertThat(runners)
                    .as(all.getFirst().send("network", "status").out())
                    .hasSize(1);
        });
        return runners.getFirst();
    }

    private static List<NodeProcess> running(List<NodeProcess> all, String component) throws Exception {
        List<NodeProcess> running = new ArrayList<>();
        for (NodeProcess node : all) {
            if (rows(node, "component", "list").stream()
                    .anyMatch(row -> row.getString("name").equals(component)
                            && row.getString("state").equals("ACTIVE"))) {
                running.add(node);
            }
        }
        return running;
    }

    /// A scenario of [SharedNodesIT].
    static void writeAndKillTheLeader(List<NodeProcess> all) throws Exception {
        NodeProcess founder = all.getFirst();
        direct(founder, "spores");
        TestNetwork.awaitVoters(founder, 3);
        founder.send("spore", "put", "test/key", "kept").ok();

        NodeProcess leader = awaitLeader(all, 3);
        leader.kill();

        all.stream().filter(node -> node != leader).forEach(node -> awaitValue(node, "kept"));
    }

    @Test
    void five_nodes_agree_and_lose_nothing_whoever_dies() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            long begin = System.nanoTime();
            NodeProcess founder = network.founder();
            direct(founder, "spores", "--set", "grace.seconds=4");
            awaitLeader(List.of(founder), 1);
            founder.send("spore", "put", "test/key", "alone").ok();
            List<NodeProcess> all = new ArrayList<>(List.of(founder));
            for (int i = 1; i < 5; i++) {
                all.add(network.member(founder, "node" + i));
            }
            NodeProcess leader = awaitLeader(all, 5);
            System.out.printf("five members after %.1f s%n", (System.nanoTime() - begin) / 1e9);
            awaitValue(all.getLast(), "alone");
            network.publish(founder, TestNetwork.weather("1.0.0"));
            spread(all.subList(1, 3), "weather");
            direct(founder, "weather", "--once");
            NodeProcess runner = awaitRunner(all, "weather");

            List<NodeProcess> left = new ArrayList<>(all);
            left.remove(leader);
            left.remove(runner);
            leader.kill();
            runner.kill();
            begin = System.nanoTime();
            awaitPut(left.getFirst(), "after a death");
            System.out.printf("written after %.1f s%n", (System.nanoTime() - begin) / 1e9);
            awaitLeader(left, 3);
            awaitRunner(left, "weather");
            System.out.printf("run by another node after %.1f s%n", (System.nanoTime() - begin) / 1e9);

            for (NodeProcess node : left) {
                node.kill();
            }
            List<NodeProcess> again = new ArrayList<>();
            for (NodeProcess node : left) {
                again.add(network.node(name(node)));
            }
            awaitValue(again.getFirst(), "after a death");

            // Only an operator's node may choose who leads, or force a group.
            NodeProcess operator =
                    left.contains(founder) ? again.remove(left.indexOf(founder)) : network.node(name(founder));
            handOver(operator);
            goOnAlone(operator, again);
        }
    }

    /// Has any other member lead, and then the operator's node, as soon as that votes.
    private static void handOver(NodeProcess operator) {
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(operator.send("spore", "transfer").ok().out())
                                .contains(" leads."));
        await().atMost(SOON).untilAsserted(() -> {
            // It is refused where that node leads already.
            operator.send("spore", "transfer", name(operator));
            assertThat(rows(operator, "spore", "members"))
                    .filteredOn(row -> row.getString("role").equals("leads"))
                    .extracting(row -> row.getString("node"))
                    .containsExactly(name(operator));
        });
    }

    /// All others die. The operator forces the group, which has lost nothing, and its node gets all offices.
    private static void goOnAlone(NodeProcess operator, List<NodeProcess> others) throws Exception {
        for (NodeProcess node : others) {
            node.kill();
        }
        // Who is still taken for alive could be chosen to begin the next group.
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(operator, "network", "nodes"))
                        .filteredOn(row -> row.getBoolean("alive"))
                        .hasSize(1));
        // A leader steps down only after an election timeout without a majority.
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(operator.send("node", "health").err()).contains("spore force"));
        operator.send("spore", "force", "--yes").ok();
        awaitValue(operator, "after a death");
        awaitPut(operator, "forced");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(operator, "spore", "managers"))
                        .extracting(row -> row.getString("node"))
                        .hasSize(3)
                        .containsOnly(name(operator)));
    }
}
