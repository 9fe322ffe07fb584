package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `mycelium run` on real nodes, with the real Wasm runner and market.
@Tag("jobs")
class RunIT {
    /// A module whose `_start` is an endless loop.
    private static final String LOOP = "0061736d01000000" + "010401600000" + "03020100" + "0503010001"
            + "071302065f73746172740000066d656d6f72790200" + "0a0901070003400c000b0b";

    private static final String ENDLESS_FUEL = Long.toString(1L << 60);

    @TempDir
    Path temp;

    private String path(String name) {
        return temp.resolve(name).toString();
    }

    private void writeFiles(NodeProcess node) throws IOException {
        node.send("wasm", "sample", path("count.wasm"), "--yes").ok();
        Files.write(temp.resolve("loop.wasm"), HexFormat.of().parseHex(LOOP));
        Files.createDirectory(temp.resolve("books"));
        Files.writeString(temp.resolve("books/first book"), "one two three\n");
        Files.writeString(temp.resolve("books/zweites Büchlein"), "vier fünf\n");
    }

    private Answer count(NodeProcess node, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("job", "run", path("count.wasm")));
        words.addAll(List.of(options));
        return node.send(words.toArray(String[]::new));
    }

    private static JSONObject json(Answer answer) {
        return new JSONObject(answer.ok().out());
    }

    private static String why(NodeProcess node, String job) throws IOException {
        return node.send("job", "why", job).ok().out();
    }

    private static void awaitNoReservation(NodeProcess node) {
        await().untilAsserted(() -> assertThat(
                        node.send("node", "resources", "--reserved").ok().out())
                .doesNotContain("job ", "market grant"));
    }

    private Process startEndlessRun(NodeProcess node) throws IOException {
        var command = new ProcessBuilder(
                NodeProcess.dist().resolve("mycelium").toString(),
                "--home",
                node.home.toString(),
                "run",
                path("loop.wasm"),
                "--fuel",
                ENDLESS_FUEL);
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process client = command.redirectErrorStream(true)
                .redirectOutput(temp.resolve("client.out").toFile())
                .start();
        awaitLatest(node, "running");
        return client;
    }

    /// @param script in which `m` is the node's command
    private int shell(NodeProcess node, String script) throws IOException, InterruptedException {
        var command = new ProcessBuilder(
                "bash",
                "-o",
                "pipefail",
                "-c",
                "m() { \"$0\" \"$@\"; }; " + script,
                NodeProcess.dist().resolve("mycelium").toString());
        command.environment()
                .putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "MYCELIUM_HOME", node.home.toString()));
        return command.directory(temp.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private static void awaitLatest(NodeProcess node, String state) {
        await().until(() ->
                rows(node, "job", "list").getFirst().getString("state").equals(state));
    }

    @Test
    @Tag("smoke")
    void a_lone_node_runs_caches_chains_and_cancels_jobs() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.node("lone");
            writeFiles(node);
            node.send("component", "unload", "wasm").ok();

            Answer first = node.run(
                            "run",
                            path("count.wasm"),
                            "--input",
                            path("books"),
                            "--output",
                            path("result"),
                            "--",
                            "/in/books")
                    .ok();
            assertThat(first.out()).isEqualTo("5 words\n");
            assertThat(first.err()).contains("runs on this node.", "1 file in result/.");
            assertThat(temp.resolve("result/counts.json")).content(UTF_8).contains("5");
            assertThat(node.send("lineage", "of", path("result/counts.json"))
                            .ok()
                            .out())
                    .contains("count.wasm", "books/");
            Answer again =
                    count(node, "--input", path("books"), "--", "/in/books").ok();
            assertThat(again.out()).isEqualTo("5 words\n");
            assertThat(again.err()).contains("From the cache");

            String each = json(count(node, "--each", path("books"), "--detach", "--json"))
                    .getString("id");
            assertThat(count(node, "--input", "counts=job:" + each).ok().out()).endsWith(" words\n");
            assertThat(node.send("job", "logs", each).ok().out()).isEqualTo("3 words\n2 words\n");
            assertThat(node.send("job", "replay", each).ok().out()).contains("the same outcome");

            assertThat(node.send(
                                    "job",
                                    "why",
                                    rows(node, "job", "tasks", each).getFirst().getString("result"))
                            .err())
                    .contains("is a result. Give the ID of its job");
            node.send("job", "export", each, path("each.seigr")).ok();
            assertThat(node.send("job", "verify", path("each.seigr")).ok().out())
                    .contains("results of 2 tasks, of which 0 failed");
            node.send("lineage", "commit", "library", path("books")).ok();
            assertThat(node.send("lineage", "of", path("books/first book")).ok().out())
                    .contains("of library");
            assertThat(shell(
                            node,
                            "m senary encode loop.wasm | m senary decode | cmp - loop.wasm && m node status | true"))
                    .isZero();
            assertThat(shell(node, "m node status >/dev/full")).isOne();

            Answer limited = node.send("job", "run", path("loop.wasm"), "--fuel", "1000000");
            assertThat(limited.exit()).isEqualTo(137);
            assertThat(limited.err()).containsIgnoringCase("fuel");
            assertThat(node.send("job", "run", path("books/first book")).exit()).isEqualTo(125);
            assertThat(count(node, "--verify", "2").err()).contains("--verify 2 requires 2 members");

            Process client = startEndlessRun(node);
            client.destroy();
            awaitLatest(node, "cancelled");
            awaitNoReservation(node);
        }
    }

    @Test
    void a_job_outlasts_its_worker_and_a_stop_of_its_node() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.node("lone");
            writeFiles(node);
            count(node, "--yes").ok();
            Process client = startEndlessRun(node);
            String job = rows(node, "job", "list").getFirst().getString("id");
            // The Wasm runner itself replaces a worker that is killed while it starts.
            await().pollInterval(Duration.ofSeconds(2)).until(() -> {
                boolean noticed = why(node, job).contains("failed");
                if (!noticed) {
                    node.processes().forEach(ProcessHandle::destroyForcibly);
                }
                return noticed;
            });
            await().untilAsserted(() -> assertThat(why(node, job)).contains("runs on this node"));

            node.terminate();
            client.waitFor();
            NodeProcess restarted = network.node("lone");
            TestNetwork.awaitActive(restarted, "jobs");
            await().untilAsserted(() -> assertThat(why(restarted, job)).contains("runs on this node"));
            restarted.send("job", "cancel", job).ok();
            assertThat(count(restarted).ok().err()).contains("From the cache");
        }
    }

    @Test
    void members_verify_a_job_though_one_forges_and_one_is_killed() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.nodes("founder", "oak", "elm", "ash");
            NodeProcess founder = all.getFirst();
            network.init(founder);
            NodeProcess oak = network.join(founder, all.get(1), "oak");
            NodeProcess elm = network.join(founder, all.get(2), "elm");
            NodeProcess ash = network.join(founder, all.get(3), "ash");
            writeFiles(founder);
            founder.send("component", "load", "trust").ok();
            network.publish(founder, FaultyRunner.bundle());
            for (NodeProcess node : all) {
                node.send("component", "load", "market").ok();
                node.send("component", "load", "jobs").ok();
            }
            for (NodeProcess node : List.of(oak, elm, ash)) {
                node.send("market", "share", "--cpus", "1", "--memory", "512").ok();
            }
            await().until(() -> rows(founder, "job", "runners").stream()
                            .filter(row -> row.getBoolean("available"))
                            .count()
                    == 4);

            Answer verified =
                    count(founder, "--input", path("books"), "--verify", "3").ok();
            assertThat(verified.out()).isEqualTo("5 words\n");
            assertThat(verified.err()).contains("runs on ash, elm, oak.", "3 of 3 agree.");
            assertThat(count(elm, "--input", path("books"), "--verify", "3")
                            .ok()
                            .err())
                    .contains("From the cache, signed by ash, elm, oak.");
            assertThat(count(founder, "--each", path("books")).ok().out()).isEqualTo("3 words\n2 words\n");
            String grant = json(founder.send(
                            "market",
                            "request",
                            "--cpus",
                            "1",
                            "--memory",
                            "256",
                            "--accept",
                            "elm",
                            "--wait",
                            "--json"))
                    .getString("id");
            assertThat(count(founder, "--grant", grant, "--no-cache").ok().err())
                    .contains("runs on elm.");
            founder.send("market", "cancel", grant).ok();

            for (NodeProcess node : List.of(elm, ash)) {
                FaultyRunner.set(node, node.equals(elm) ? "forge" : "hang");
                node.send("component", "load", "wasm").ok();
                TestNetwork.awaitOffered(node, FaultyRunner.COMPONENT);
                node.send("component", "load", FaultyRunner.COMPONENT).ok();
            }
            String job = json(count(
                            founder, "--input", path("books"), "--verify", "3", "--no-cache", "--detach", "--json"))
                    .getString("id");
            await().untilAsserted(() -> assertThat(why(founder, job)).contains("runs on ash, elm, oak"));
            // Otherwise the submitter takes the place of a member whose offer it has not yet received again.
            founder.send("node", "config", "network.mycelium.jobs", "run.locally=false")
                    .ok();
            founder.kill();
            NodeProcess submitter = network.node("founder");
            TestNetwork.awaitActive(submitter, "jobs");
            await().untilAsserted(() -> assertThat(why(submitter, job)).contains("runs on ash, elm, oak"));
            submitter
                    .send("node", "config", "network.mycelium.jobs", "run.locally=true")
                    .ok();
            ash.kill();

            assertThat(submitter.send("job", "wait", job).ok().err())
                    .contains("elm signed a result with different output", "2 of 3 agree.");
            assertThat(submitter.send("job", "logs", job).ok().out()).isEqualTo("5 words\n");
            await().untilAsserted(() ->
                    assertThat(submitter.send("trust", "why", "elm").ok().out()).contains("contradicts"));
            await().until(() -> rows(submitter, "market", "grants").isEmpty());
            List.of(submitter, oak, elm).forEach(RunIT::awaitNoReservation);
        }
    }
}
