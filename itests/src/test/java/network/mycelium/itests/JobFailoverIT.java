package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.peer;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Jobs on three nodes, of which the only operator loses its power.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class JobFailoverIT {
    @TempDir
    Path temp;

    private void deploy(ContainerNetwork network, String name, String fields, String wait) throws IOException {
        Path file = Files.writeString(
                temp.resolve(name + ".json"), """
                {"name": "%s", "image": "redis", "placement": {"prefer": [{"members": "%s", "weight": 100}]}, %s}""".formatted(name, peer(network.nodes.getFirst()), fields));
        network.container("deploy", "--file", file.toString(), "--wait", wait).ok();
    }

    private static List<String> statuses(NodeProcess node, String job) throws IOException {
        return rows(node, "container", "jobs", job).stream()
                .map(run -> run.getString("status"))
                .toList();
    }

    @Test
    void other_nodes_finish_a_running_job_continue_a_schedule_and_repeat_no_completed_job() throws Exception {
        try (var network = new ContainerNetwork(temp, 3)) {
            network.push("redis");
            NodeProcess founder = network.nodes.getFirst();
            NodeProcess survivor = network.nodes.get(1);
            direct(founder, "containers");
            deploy(network, "done", "\"job\": {}, \"command\": [\"true\"]", "180");
            network.awaitVoters(3);
            assertThat(survivor.send("spore", "delete", "containers/jobs/", "--prefix")
                            .err())
                    .contains("records of workloads");
            deploy(network, "minutely", "\"job\": {\"schedule\": \"* * * * *\"}, \"command\": [\"true\"]", "180");
            deploy(network, "stuck", """
                    "job": {}, "command": ["sh", "-c", "echo begun; [ $MYCELIUM_NODE != %s ] || sleep 3600"]""".formatted(peer(founder)), "0");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(survivor.send("container", "job", "logs", "stuck")
                                    .out())
                            .contains("begun"));
            assertThat(statuses(survivor, "stuck")).containsExactly("running");

            network.cutPower(0);
            Instant cut = Instant.now();
            await().atMost(SOON.multipliedBy(2))
                    .untilAsserted(() -> assertThat(
                                    survivor.send("container", "jobs", "stuck").out())
                            .contains("succeeded"));
            await().atMost(SOON.multipliedBy(2))
                    .untilAsserted(() -> assertThat(rows(survivor, "container", "jobs", "minutely"))
                            .anyMatch(run -> run.getString("status").equals("succeeded")
                                    && Instant.parse(run.getString("trigger")).isAfter(cut)));
            assertThat(rows(survivor, "container", "jobs", "minutely"))
                    .extracting(run -> run.getString("trigger"))
                    .doesNotHaveDuplicates();
            assertThat(statuses(survivor, "stuck")).containsExactly("succeeded");
            assertThat(statuses(survivor, "done")).containsExactly("succeeded");
        }
    }
}
