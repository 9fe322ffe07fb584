package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A friend's terms and membership change while a job runs there. [LendingPageIT] has the ordinary course.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("jobs")
class LendingIT {
    /// A type, a function, a memory, their exports, and a body that loops.
    private static final byte[] ENDLESS = HexFormat.of()
            .parseHex("0061736d01000000" + "010401600000" + "03020100" + "0503010001"
                    + "071302065f73746172740000066d656d6f72790200" + "0a0901070003400c000b0b");

    @Test
    void a_job_outlasts_lower_terms_and_ends_with_a_revocation(@TempDir Path temp) throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess oak = network.founder();
            TestNetwork.direct(oak, "jobs");
            TestNetwork.direct(oak, "market");
            NodeProcess cedar = network.node("cedar");
            String ticket = oak.send("network", "invite", "--guest").ok().out().strip();
            cedar.send("network", "join", ticket, "--name", "cedar", "--lend-only")
                    .ok();
            share(cedar, "0.5");
            oak.await("the runner")
                    .untilAsserted(
                            () -> assertThat(oak.send("job", "runners").out()).containsPattern("cedar .*512 MiB"));
            assertThat(oak.send("network", "status").out()).containsPattern("market +by its owner's policy +cedar");

            String module = Files.write(temp.resolve("endless.wasm"), ENDLESS).toString();
            String job = new JSONObject(
                            oak.send("job", "run", module, "--verify", "2", "--cpus", "0.2", "--detach", "--json")
                                    .ok()
                                    .out())
                    .getString("id");
            awaitBusyWorkers(cedar, 1);

            share(cedar, "0.1");
            awaitBusyWorkers(cedar, 0);
            oak.await("the reason")
                    .untilAsserted(() ->
                            assertThat(oak.send("job", "why", job).out()).contains("Too few members can run it now"));
            share(cedar, "0.5");
            awaitBusyWorkers(cedar, 1);

            oak.send("network", "revoke", "cedar", "--yes").ok();
            assertThat(oak.send("job", "wait", job).err()).contains("The membership of cedar is revoked.");
            awaitBusyWorkers(cedar, 0);
            assertThat(rows(cedar, "market", "grants", "--all").toString())
                    .contains("This node's membership is revoked.");
        }
    }

    private static void share(NodeProcess node, String cpus) throws Exception {
        node.send("market", "share", "--cpus", cpus, "--memory", "512").ok();
    }

    private static void awaitBusyWorkers(NodeProcess node, int count) {
        node.await(count + " busy workers")
                .untilAsserted(() ->
                        assertThat(node.send("wasm", "status").out()).contains("Workers: %d busy".formatted(count)));
    }
}
