package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Debian's PostgreSQL and Redis as they are: each runs as a user of its own and has its data in a volume. Its own
/// client reaches it by name, from containers on all nodes. It runs with `-Psoak`, or with `-Ddatabases=true`.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class DatabasesIT {
    private static final int NODES = 3;

    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void freshNetwork() throws Exception {
        assumeTrue(Boolean.getBoolean("databases"), "it takes -Psoak, or -Ddatabases=true");
        network = new ContainerNetwork(temp, NODES);
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void postgresql_keeps_its_rows_over_an_update_and_a_kill() throws Exception {
        String psql = "/usr/lib/postgresql/15/bin/psql --host postgres --tuples-only --no-align --command ";
        keeps(
                "postgres",
                psql + "'create table numbers as select generate_series(1, 1000) as n'",
                psql + "'insert into numbers values (1001)'",
                psql + "'select count(*) from numbers'");
    }

    @Test
    void redis_keeps_its_keys_over_an_update_and_a_kill() throws Exception {
        String cli = "redis-cli -e -h redis ";
        keeps("redis", cli + "set count 1000", cli + "incr count", cli + "get count");
    }

    /// @param image also the name of its service
    /// @param fill stores 1,000 things
    /// @param add stores one more
    /// @param count prints how many there are
    private static void keeps(String image, String fill, String add, String count) throws Exception {
        network.push(image);
        network.deploy(image, "--image", image, "--volume", "data:/data", "--set", "VERSION=1");
        Path clients = Files.writeString(temp.resolve("client.json"), """
                {"name": "client", "image": "%s", "replicas": %d, "ports": [],
                 "command": ["sleep", "1000000"], "stopSignal": "KILL"}""".formatted(image, NODES));
        network.deploy("--file", clients.toString());
        client(1, fill);
        for (int replica = 1; replica <= NODES; replica++) {
            awaitSaid(replica, count, "1000");
        }

        network.deploy(image, "--image", image, "--volume", "data:/data", "--set", "VERSION=2");
        awaitSaid(1, count, "1000");

        client(1, add);
        kill(image);
        awaitSaid(1, count, "1001");

        network.undeploy("client");
        network.undeploy(image);
    }

    private static String client(int replica, String command) throws IOException {
        return network.container("exec", "client/" + replica, "--", "sh", "-c", command)
                .ok()
                .out()
                .strip();
    }

    private static void awaitSaid(int replica, String command, String expected) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(client(replica, command)).isEqualTo(expected));
    }

    /// Ends the server as a crash would.
    private static void kill(String service) throws Exception {
        NodeProcess node = network.nodes.get(network.holders(service).getFirst());
        String container = rows(node, "container", "list").stream()
                .map(row -> row.getString("container"))
                .filter(name -> name.startsWith(service))
                .findFirst()
                .orElseThrow();
        var told = new JSONObject(
                node.send("container", "inspect", container, "--json").ok().out());
        ProcessHandle server = ProcessHandle.of(told.getLong("process")).orElseThrow();
        server.destroyForcibly();
        await().atMost(SOON).until(() -> !server.isAlive());
    }
}
