package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `deploy` reports, and what it mounts, on one node.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class DeployVerdictsIT {
    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void node() throws Exception {
        network = new ContainerNetwork(temp, 1);
        network.push("redis");
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static String refused(String... words) throws IOException {
        NodeProcess.Answer answer = network.container(words);
        assertThat(answer.exit()).as(answer.toString()).isNotZero();
        return answer.toString();
    }

    private static String exec(String deployment, String command) throws IOException {
        return network.container("exec", deployment, "--", "sh", "-c", command)
                .ok()
                .out()
                .strip();
    }

    @Test
    void a_program_that_keeps_ending_fails_the_deployment_with_its_reason() throws Exception {
        Path file = Files.writeString(temp.resolve("broken.json"), """
                {"name": "broken", "image": "redis", "ports": [], "command": ["false"]}""");
        assertThat(refused("deploy", "--file", file.toString())).contains("the program keeps ending");
        assertThat(network.container("services", "broken").ok().out()).contains("the program keeps ending");
        network.undeploy("broken");
    }

    @Test
    void the_volume_of_an_image_outlives_a_restart_and_an_empty_start_keeps_it() throws Exception {
        NodeProcess node = network.nodes.getFirst();
        Path file = Files.writeString(temp.resolve("db.json"), """
                {"name": "db", "image": "redis", "security": {"readOnly": true},
                 "volumes": [{"source": "files", "target": "/var", "readOnly": true}]}""");
        network.deploy("--file", file.toString(), "--wait", "90");
        assertThat(exec("db", "redis-cli set answer 42; ls -d /var/log; touch /var/new 2>/dev/null || echo read-only"))
                .isEqualTo("OK\n/var/log\nread-only");
        assertThat(refused("deploy", "db", "--replicas", "2")).contains("each node runs at most one");
        network.container("scale", "db", "0").ok();
        network.awaitGone("db");
        node.send("volume", "remove", "db_files", "--yes").ok();
        assertThat(node.send("volume", "choose", "db", "founder").err())
                .contains("db_files is not on that node, and starts empty.");
        network.deploy("db", "--replicas", "1");
        assertThat(exec("db", "redis-cli get answer")).isEqualTo("42");

        assertThat(node.send("volume", "choose", "db", "founder", "--empty").exit())
                .isNotZero();
        node.send("volume", "choose", "db", "founder", "--empty", "--yes").ok();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(node, "volume", "list", "db"))
                        .extracting(row -> row.getString("copy"))
                        .containsExactly("current", "retained", "current", "retained"));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(exec("db", "redis-cli dbsize")).isEqualTo("0"));
        network.undeploy("db");
    }

    @Test
    void a_long_reason_of_the_runtime_arrives_with_its_cause() throws Exception {
        // The node cannot mount its own files into a read-only /etc.
        network.deploy("locked", "--image", "redis", "--volume", "etc:/etc:ro", "--wait", "0");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                network.container("services", "locked").ok().out())
                        .contains("runc run failed", "read-only file system"));
        network.undeploy("locked");
    }
}
