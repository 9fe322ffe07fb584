package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitVersion;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static network.mycelium.testkit.TestNetwork.versions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Validators decide for a network of real nodes, one of which never loads the component.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class ConsensusIT {
    private static final String VALIDATORS = "founder,node1,node2,node3";

    @TempDir
    Path temp;

    private TestNetwork network;

    @BeforeEach
    void begin() {
        network = new TestNetwork(temp);
    }

    @AfterEach
    void end() throws Exception {
        network.close();
    }

    private static void awaitVotes(List<NodeProcess> validators) {
        for (NodeProcess node : validators) {
            await().atMost(SOON).until(() -> node.send("bft", "status").out().matches("(?s).*this node +votes.*"));
        }
    }

    /// The validators' people say yes to what is voted on about something.
    private static void vote(String key, List<NodeProcess> validators) throws Exception {
        for (NodeProcess node : validators) {
            JSONObject open = await().atMost(SOON)
                    .until(
                            () -> rows(node, "bft", "votes").stream()
                                    .filter(row -> row.getString("key").equals(key))
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            node.send("bft", "vote", "yes", open.getString("id")).ok();
        }
    }

    private static String verifyAway(Path proof) throws Exception {
        Process process = new ProcessBuilder(
                        Core.dist().resolve("mycelium").toString(), "verify-proof", proof.toString())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }

    @Test
    @Tag("smoke")
    void a_quorum_directs_a_node_that_never_loads_the_component() throws Exception {
        List<NodeProcess> validators = network.network(4);
        NodeProcess founder = validators.getFirst();
        NodeProcess fifth = network.member(founder, "fifth", "--roles", "client");
        List<NodeProcess> all = new ArrayList<>(validators);
        all.add(fifth);
        network.publish(founder, "1.0.0");
        network.amend(all, "rule", "directive", "quorum", "--validators", VALIDATORS);
        // Without the component the validators' people sign, each for himself.
        direct(founder, "bft", "--roles", "sclerotium,hypha");
        for (NodeProcess node : validators.subList(1, 3)) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(rows(node, "network", "proposals"))
                            .anyMatch(row -> row.getString("key").equals("bft")));
            node.send("network", "approve", "directive", "bft").ok();
        }
        long begun = System.nanoTime();
        awaitVotes(validators);
        System.out.printf("four validators after %.1f s%n", (System.nanoTime() - begun) / 1e9);

        assertThat(founder.send("network", "direct", "weather").ok().out()).contains("Put to the vote");
        vote("weather", validators.subList(0, 2));
        assertThat(versions(fifth)).isEmpty();
        vote("weather", validators.subList(2, 3));
        awaitVersion(all, "1.0.0");

        Path proof = temp.resolve("proof");
        // It may sign last.
        List<String> decided = new ArrayList<>();
        await().atMost(SOON).until(() -> {
            rows(founder, "bft", "decisions").stream()
                    .filter(row -> row.getString("key").equals("weather"))
                    .forEach(row -> decided.add(row.getString("id")));
            return !decided.isEmpty();
        });
        founder.send("bft", "proof", decided.getFirst(), proof.toString()).ok();
        assertThat(verifyAway(proof)).contains("weather", "test");

        // It goes by the vote of those whom it served; what they decided stays.
        validators.getLast().kill();
        founder.send("network", "undirect", "bft").ok();
        vote("bft", validators.subList(0, 3));
        for (NodeProcess node : validators.subList(0, 3)) {
            await().atMost(SOON)
                    .until(() -> rows(node, "component", "list").stream()
                            .noneMatch(row -> row.getString("name").equals("bft")));
        }
        for (NodeProcess node : validators.subList(0, 3)) {
            node.kill();
        }
        fifth.kill();
        awaitVersion(List.of(network.node("fifth")), "1.0.0");
    }

    @Test
    void a_network_that_lost_two_of_four_validators_takes_its_decisions_back() throws Exception {
        List<NodeProcess> all = network.network(4);
        NodeProcess founder = all.getFirst();
        network.publish(founder, "1.0.0");
        direct(founder, "bft");
        network.amend(all, "rule", "directive,exclusion", "quorum", "--validators", VALIDATORS);
        awaitVotes(all);
        founder.send("network", "exclude", "node3", "it went astray").ok();
        vote(TestNetwork.peer(all.getLast()), all.subList(0, 3));
        long decided = System.nanoTime();
        for (NodeProcess node : all.subList(0, 3)) {
            await().atMost(SOON)
                    .until(() -> rows(node, "network", "members").stream()
                            .anyMatch(row -> row.getString("name").equals("node3")
                                    && row.getString("state").equals("excluded")));
        }
        System.out.printf("cut off everywhere after %.1f s%n", (System.nanoTime() - decided) / 1e9);

        all.get(2).kill();
        all.get(3).kill();
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(founder.send("node", "health").err()).contains("a decision requires 3"));
        network.amend(all.subList(0, 2), "rule", "directive,exclusion", "1");
        direct(founder, "weather");
        awaitVersion(all.subList(0, 2), "1.0.0");
        // What the validators decided stands.
        assertThat(rows(founder, "network", "members"))
                .anyMatch(row -> row.getString("name").equals("node3")
                        && row.getString("state").equals("excluded"));
    }

    @Test
    void a_validator_that_cannot_vote_is_named_by_the_rule_by_status_and_by_health() throws Exception {
        List<NodeProcess> all = network.network(4);
        NodeProcess founder = all.getFirst();
        NodeProcess last = all.getLast();
        for (NodeProcess node : all.subList(0, 3)) {
            node.send("component", "load", "bft").ok();
        }
        assertThat(problems(founder)).as("without validators").isEmpty();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(founder.send(
                                        "network",
                                        "charter",
                                        "rule",
                                        "directive",
                                        "quorum",
                                        "--validators",
                                        VALIDATORS,
                                        "--preview")
                                .ok()
                                .out())
                        .contains("Warning: node3 cannot vote without the component bft", "`network order`"));
        network.amend(all, "rule", "directive", "quorum", "--validators", VALIDATORS);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(problems(founder))
                        .containsExactly("validator node3 does not run the component bft in this epoch"));

        last.send("component", "load", "bft").ok();
        awaitVotes(all);
        await().atMost(SOON).untilAsserted(() -> assertThat(problems(founder)).isEmpty());

        last.terminate();
        Files.move(last.home.resolve("data/stores/network.mycelium.bft"), temp.resolve("lost"));
        NodeProcess wiped = network.node("node3");
        for (NodeProcess node : List.of(wiped, founder)) {
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(problems(node)).containsExactly("validator node3 lost its journal"));
        }
        assertThat(founder.send("bft", "status").ok().out()).contains("validator node3 lost its journal");
    }

    /// Those of the health check `validators`.
    private static List<String> problems(NodeProcess node) throws Exception {
        List<String> problems = new ArrayList<>();
        for (Object each : new JSONArray(node.send("node", "health", "--json").out())) {
            if (each instanceof JSONObject row
                    && row.getString("check").equals("validators")
                    && !row.getBoolean("well")) {
                problems.add(row.getString("problem"));
            }
        }
        return problems;
    }
}
