package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `jobs` and `wasm` bring as components, and what they leave.
@Tag("jobs")
class RunComponentIT {
    @TempDir
    Path temp;

    private String sample(NodeProcess node) throws Exception {
        String module = temp.resolve("count.wasm").toString();
        node.send("wasm", "sample", module, "--yes").ok();
        node.send("component", "unload", "wasm").ok();
        return module;
    }

    private String book() throws Exception {
        return Files.writeString(temp.resolve("book"), "one two three\n").toString();
    }

    private static String add(NodeProcess node, String file) throws Exception {
        return node.send("ipfs", "add", file).ok().out().replaceAll("(?s).*?\\b(baf\\w+|Qm\\w+).*", "$1");
    }

    @Test
    void it_is_directed_runs_a_job_is_updated_and_leaves_nothing() throws Exception {
        try (var network = new TestNetwork(temp).set("network.mycelium.component", "linger.millis = 0")) {
            List<NodeProcess> all = network.network(2);
            NodeProcess user = all.getFirst();
            NodeProcess owner = all.getLast();
            String module = sample(user);
            TestNetwork.direct(user, "market");
            TestNetwork.direct(user, "jobs");
            for (NodeProcess node : all) {
                TestNetwork.awaitActive(node, "market");
                TestNetwork.awaitActive(node, "jobs");
            }
            owner.send("market", "share", "--cpus", "1", "--memory", "512").ok();
            awaitTwoRunners(user);

            NodeProcess.Answer first =
                    user.send("job", "run", module, "--input", book()).ok();
            assertThat(first.out()).isEqualTo("3 words\n");
            assertThat(first.err()).contains("runs on node1.");
            assertThat(owner.send("node", "metrics").ok().out())
                    .contains("mycelium_jobs_runs_total{submitter=\"member\"} 1");
            assertThat(owner.send("node", "health").ok().out()).contains("jobs", "wasm");

            network.publish(user, BuiltComponents.withVersion("jobs", "0.1.1", temp));
            TestNetwork.direct(user, "jobs@0.1.1");
            for (NodeProcess node : all) {
                await().untilAsserted(() -> assertThat(rows(node, "component", "list"))
                        .filteredOn(row -> row.getString("name").equals("jobs"))
                        .extracting(row -> row.getString("version") + " " + row.getString("state"))
                        .containsExactly("0.1.1 ACTIVE"));
            }
            awaitTwoRunners(user);
            assertThat(user.send("job", "run", module, "--input", book()).ok().err())
                    .contains("From the cache, signed by node1.");
            assertThat(user.send("job", "run", module, "--input", book(), "--verify", "2")
                            .ok()
                            .err())
                    .contains("2 of 2 agree.");

            user.send("network", "undirect", "jobs").ok();
            for (NodeProcess node : all) {
                JvmContent.awaitGone(node, "mycelium.capsules");
                assertThat(node.processes()).isEmpty();
                await().untilAsserted(() -> assertThat(node.send("node", "resources", "--reserved")
                                .ok()
                                .out())
                        .doesNotContain("job", "wasm", "market grant"));
            }
        }
    }

    private static void awaitTwoRunners(NodeProcess node) {
        await().untilAsserted(() -> assertThat(rows(node, "job", "runners"))
                .filteredOn(row -> row.getBoolean("available"))
                .hasSize(2));
    }

    @Test
    void a_job_is_submitted_over_http_and_shown_on_the_dashboard() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        try (var network = new TestNetwork(temp);
                var browser = new Browser(temp.resolve("browser"))) {
            NodeProcess node = network.network(1).getFirst();
            String file = sample(node);
            node.send("component", "load", "jobs").ok();
            var submission = new JSONObject(
                    Map.of("words", List.of(add(node, file)), "options", Map.of("input", "book=" + add(node, book()))));
            var reader = HttpAccess.open(node, "dashboard", "read-only");
            var writer = HttpAccess.open(node, "dashboard", "operator");

            assertThat(reader.post("/api/v1/job/submit", submission).statusCode())
                    .isEqualTo(403);
            assertThat(writer.post("/api/v1/job/submit", new JSONObject(Map.of("words", List.of(file))))
                            .body())
                    .contains("Invalid CID");
            String job =
                    new JSONObject(writer.post("/api/v1/job/submit", submission).body()).getString("id");
            assertThat(new JSONObject(reader.get("/api/v1/job/wait?word=" + job).body()).getString("state"))
                    .isEqualTo("succeeded");
            assertThat(writer.post("/api/v1/job/logs", new JSONObject(Map.of("words", List.of(job))))
                            .body())
                    .contains("3 words");

            browser.open(reader.dashboard());
            browser.awaitValue("document.querySelectorAll('#job-queue tbody tr').length", 1);
            browser.awaitText("Job queue", "succeeded", "Wasm workers");
            browser.value("document.querySelector('#job-queue tbody a').click()");
            browser.awaitValue("document.querySelector('#job-tasks tbody tr').textContent.includes('founder')", true);
        }
    }
}
