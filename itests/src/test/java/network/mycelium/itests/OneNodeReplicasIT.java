package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Requests;
import network.mycelium.testkit.hosts.Requests.Outcome;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A network of one node runs several replicas, stateful ones, and deployments that share a volume.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class OneNodeReplicasIT {
    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void node() throws Exception {
        network = new ContainerNetwork(temp, 1);
        network.push("nginx");
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static String file(String name, String fields) throws IOException {
        String document =
                "{'name': '%s', 'image': 'nginx', 'resources': {'memoryMiB': 24}, %s}".formatted(name, fields);
        return Files.writeString(temp.resolve(name + ".json"), document.replace('\'', '"'))
                .toString();
    }

    private static String exec(String replica, String script) throws IOException {
        return network.container("exec", replica, "--", "sh", "-c", script)
                .ok()
                .out()
                .strip();
    }

    private static void awaitServing(String deployment, String... names) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(network.nodes.getFirst(), "container", "services", deployment))
                        .allMatch(row -> row.getString("serving").equals("yes"))
                        .extracting(row -> row.getString("replica"))
                        .containsExactly(names));
    }

    @Test
    void three_replicas_are_updated_with_no_failed_request_adopted_and_scaled() throws Exception {
        String web = file("web", "'replicas': 3, 'ports': [80], 'update': {'windowSeconds': 1}");
        assertThat(network.container("deploy", "--file", web, "--dry-run").ok().out())
                .contains("3 replicas");
        InetSocketAddress server = network.deploy("--file", web);
        awaitServing("web", "web-1", "web-2", "web-3");
        assertThat(exec("web/2", "hostname; echo second >/proc/1/fd/1")).isEqualTo("web-2");
        await().atMost(SOON)
                .until(() -> network.container("logs", "web/2").ok().out().contains("second"));
        assertThat(network.container("logs", "web/3").ok().out()).doesNotContain("second");

        var requests = new Requests(network.host(0), server, "/who", 10, SOON);
        try (requests) {
            network.deploy("web", "--set", "VERSION=2");
            await().atMost(SOON).until(() -> network.containers("web", 0).size() == 3);
        }
        assertThat(requests.outcomes()).isNotEmpty().noneMatch(Outcome::failed);
        assertThat(exec("web/3", "echo $VERSION; touch /tmp/before")).isEqualTo("2");

        network.nodes.getFirst().kill();
        network.bootAgain(0);
        TestNetwork.awaitActive(network.nodes.getFirst(), "containers");
        awaitServing("web", "web-1", "web-2", "web-3");
        assertThat(exec("web/3", "ls /tmp/before")).isEqualTo("/tmp/before");

        // A restarted node finds out only with its first placement that the rollout is over.
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(network.nodes.getFirst(), "network", "directives"))
                        .filteredOn(row -> row.getString("component").equals("containers/web"))
                        .extracting(row -> row.getString("not followed"))
                        .containsExactly(""));
        network.container("scale", "web", "2").ok();
        awaitServing("web", "web-1", "web-2");
        network.undeploy("web");
    }

    @Test
    void stateful_replicas_keep_their_volumes_when_they_are_scaled_and_updated() throws Exception {
        network.deploy("--file", file("db", """
                'stateful': true, 'replicas': 2, 'ports': [80], 'update': {'windowSeconds': 1},
                'volumes': [{'source': 'data', 'target': '/data'}]"""));
        awaitServing("db", "db-0", "db-1");
        exec("db/0", "hostname >/data/name");
        exec("db/1", "hostname >/data/name");
        exec("db/1", "httpd -p $MYCELIUM_ADDRESS:8080 -h /data >/dev/null 2>&1 </dev/null");
        assertThat(exec("db/0", "wget -qO- http://db-1.db:8080/name")).isEqualTo("db-1");

        network.container("scale", "db", "1").ok();
        await().atMost(SOON).until(() -> network.containers("db", 0).size() == 1);
        assertThat(rows(network.nodes.getFirst(), "volume", "list", "db"))
                .extracting(row -> row.getString("name"))
                .containsExactly("db.0_data", "db.1_data");
        network.deploy("db", "--replicas", "2", "--set", "VERSION=2");

        assertThat(exec("db/0", "echo $VERSION $(cat /data/name)")).isEqualTo("2 db-0");
        assertThat(exec("db/1", "echo $VERSION $(cat /data/name)")).isEqualTo("2 db-1");
        assertThat(network.container("deploy", "--file", file("db", "'ports': [80]"))
                        .err())
                .contains("cannot change");
        network.undeploy("db");
    }

    @Test
    void one_node_runs_110_replicas() throws Exception {
        String many =
                file("many", "'replicas': 110, 'ports': [], 'command': ['sleep', '1000000'], 'stopSignal': 'KILL'");

        network.deploy("--file", many);

        assertThat(network.holders("many")).hasSize(110);
        assertThat(exec("many/110", "hostname")).isEqualTo("many-110");
        network.undeploy("many");
    }

    @Test
    void two_deployments_mount_a_shared_volume_which_outlives_them() throws Exception {
        String volume = "'ports': [80], 'volumes': [{'source': 'files', 'target': '/files', 'shared': true}]";
        network.deploy("--file", file("editor", volume));
        network.deploy("--file", file("viewer", volume + ", 'replicas': 2"));
        exec("editor", "echo first >/files/note");
        assertThat(exec("viewer/2", "cat /files/note")).isEqualTo("first");
        network.undeploy("editor");
        network.undeploy("viewer");

        network.deploy("--file", file("later", volume));

        assertThat(exec("later", "cat /files/note")).isEqualTo("first");
        network.undeploy("later");
    }
}
