package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.TwoSites;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The primary spore on hosts of their own, of which some die, stand still or are cut off.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class SporeHostsIT {
    private static final int HERE = 4;
    private static final int THERE = 2;
    private static final Duration IDLE = Duration.ofSeconds(10);
    /// With all headers, and the primary spore beside what members say anyway.
    private static final int MOST_PER_SECOND = 4_096;

    @TempDir
    Path temp;

    private static List<JSONObject> members(NodeProcess node) throws IOException {
        return node.send("spore", "members").exit() == 0 ? rows(node, "spore", "members") : List.of();
    }

    private static List<String> with(List<JSONObject> members, String... roles) {
        return members.stream()
                .filter(member -> List.of(roles).contains(member.getString("role")))
                .map(member -> member.getString("node"))
                .toList();
    }

    /// Waits until all nodes name the same members, one of which leads.
    private static List<JSONObject> awaitAgreement(List<NodeProcess> all, int voters) {
        List<JSONObject> agreed = new ArrayList<>();
        await().atMost(SOON.multipliedBy(2)).untilAsserted(() -> {
            agreed.clear();
            agreed.addAll(members(all.getFirst()));
            assertThat(with(agreed, "leads")).hasSize(1);
            assertThat(with(agreed, "leads", "votes")).hasSize(voters);
            for (NodeProcess node : all) {
                assertThat(members(node)).hasToString(agreed.toString());
            }
        });
        return agreed;
    }

    private static NodeProcess named(List<NodeProcess> all, String name) {
        return all.stream()
                .filter(node -> node.home.getFileName().toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitWrite(NodeProcess node, String value) {
        await().atMost(SOON).until(() -> node.send("spore", "put", "key", value).exit() == 0);
    }

    private static void awaitRead(List<NodeProcess> all, String value) {
        for (NodeProcess node : all) {
            await().atMost(SOON)
                    .until(() -> node.send("spore", "get", "key").out().contains(value));
        }
    }

    /// What a host sends in a second, on average.
    private static long sentPerSecond(TwoSites sites) throws Exception {
        long begin = System.nanoTime();
        long[] before = new long[HERE + THERE];
        for (int host = 0; host < before.length; host++) {
            before[host] = sites.transmitted(host);
        }
        await().pollDelay(IDLE).atMost(IDLE.plus(SOON)).until(() -> true);
        long sum = 0;
        for (int host = 0; host < before.length; host++) {
            sum += sites.transmitted(host) - before[host];
        }
        long each = sum * 1_000_000_000L / before.length / (System.nanoTime() - begin);
        System.out.printf("a host of %d sends %d bytes a second%n", before.length, each);
        return each;
    }

    @Test
    void members_that_die_stand_still_or_are_cut_off_are_gone_on_without() throws Exception {
        Optional<String> missing = TwoSites.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        try (var sites = new TwoSites(HERE, THERE);
                var network = new TestNetwork(temp)) {
            NodeProcess founder = network.node("founder", sites.on(0));
            network.init(founder);
            List<NodeProcess> all = new ArrayList<>(List.of(founder));
            for (int host = 1; host < HERE + THERE; host++) {
                String name = "node" + host;
                all.add(network.join(founder, network.node(name, sites.on(host)), name));
            }
            direct(founder, "spores", "--set", "grace.seconds=4");
            awaitAgreement(all, 5);
            for (NodeProcess node : all) {
                assertThat(rows(node, "p2p", "topics"))
                        .as("who lives is told by neighbours, and not to all")
                        .extracting(row -> row.getString("topic"))
                        .allMatch(topic -> topic.endsWith("/statements"));
            }
            // On a slow machine they still have to do with their beginning.
            await().atMost(SOON.multipliedBy(2))
                    .untilAsserted(() -> assertThat(sentPerSecond(sites)).isLessThan(MOST_PER_SECOND));

            sites.cut(true);
            awaitWrite(founder, "majority");
            for (NodeProcess cut : all.subList(HERE, HERE + THERE)) {
                assertThat(cut.send("spore", "put", "key", "minority").exit()).isNotZero();
            }
            sites.cut(false);
            awaitRead(all, "majority");

            NodeProcess frozen = named(
                    all,
                    await().atMost(SOON)
                            .until(() -> with(members(founder), "votes"), voters -> !voters.isEmpty())
                            .getLast());
            List<NodeProcess> others = new ArrayList<>(all);
            others.remove(frozen);
            frozen.freeze();
            awaitWrite(others.getFirst(), "without one that stands still");
            frozen.resume();
            awaitRead(all, "stands still");

            String leader = with(awaitAgreement(all, 5), "leads").getFirst();
            named(all, leader).kill();
            all.remove(named(all, leader));
            awaitWrite(all.getFirst(), "without its leader");
            // The sixth takes its place.
            await().atMost(SOON.multipliedBy(2)).until(() -> {
                List<String> voters = with(members(all.getFirst()), "leads", "votes");
                return !voters.isEmpty() && !voters.contains(leader);
            });
            awaitAgreement(all, 5);
            awaitRead(all, "without its leader");
        }
    }
}
