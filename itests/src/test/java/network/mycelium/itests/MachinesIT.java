package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Virtual machines on nodes that the network chooses, at one address wherever they run.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("vm")
class MachinesIT {
    private static final List<List<String>> TRACES = new ArrayList<>();

    @TempDir
    static Path temp;

    private static Instant begun;
    private static ContainerNetwork network;

    @BeforeAll
    static void deployable() throws Exception {
        begun = Instant.now();
        network = new ContainerNetwork(temp, 3);
        for (int i = 0; i < 3; i++) {
            TRACES.add(network.host(i).traces());
        }
        direct(network.nodes.getFirst(), "spores");
        network.push("guest");
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static Socket connect(int host, InetSocketAddress counter) throws IOException {
        return network.host(host).call(() -> {
            var socket = new Socket();
            socket.connect(counter, 60_000);
            return socket;
        });
    }

    /// Asks the counter of a machine.
    private static List<Integer> count(Socket socket, int times) throws IOException {
        var answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        var said = new ArrayList<Integer>();
        for (int i = 0; i < times; i++) {
            socket.getOutputStream().write('\n');
            String answer = answers.readLine();
            if (answer == null) {
                throw new EOFException("The counter closed the connection");
            }
            said.add(Integer.valueOf(answer));
        }
        return said;
    }

    /// The same from a host, on a connection of its own.
    private static List<Integer> count(int host, InetSocketAddress counter, int times) throws IOException {
        try (Socket socket = connect(host, counter)) {
            socket.setSoTimeout(60_000);
            return count(socket, times);
        }
    }

    /// Where a machine runs, as the founder hears it.
    private static int holder(String name) {
        return await().atMost(SOON)
                .until(() -> network.holders(name), holders -> holders.size() == 1)
                .getFirst();
    }

    private static List<ProcessHandle> qemus() {
        return new Qemus(begun, "counter", "kept", "moving", "fenced").running();
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void nothing_of_them_is_left_when_their_disks_are_deleted_and_the_component_is_unloaded() throws IOException {
        NodeProcess founder = network.nodes.getFirst();
        founder.send("component", "load", "containers").ok();
        for (JSONObject disk : rows(founder, "vm", "disks")) {
            founder.send("vm", "delete-disk", disk.getString("machine"), disk.getString("disk"), "--yes")
                    .ok();
        }
        for (int i = 0; i < 3; i++) {
            int host = i;
            await().atMost(SOON.multipliedBy(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        // Where the director loaded it, it has gone by itself.
                        network.nodes.get(host).send("component", "unload", "containers");
                        assertThat(network.host(host).traces()).isEqualTo(TRACES.get(host));
                    });
        }
        assertThat(qemus()).isEmpty();
    }

    @Test
    void a_machine_is_reached_from_all_nodes_at_the_address_of_its_service() throws Exception {
        InetSocketAddress counter = network.deploy("counter", "--vm", "guest", "--memory", "96");
        int holder = holder("counter");
        assertThat(count(holder, counter, 3)).containsExactly(1, 2, 3);
        int client = (holder + 1) % 3;
        // The address is led there on all nodes that know of containers.
        network.nodes.get(client).send("component", "load", "containers").ok();
        await().atMost(SOON).until(() -> count(client, counter, 2), said -> said.size() == 2);
        assertThat(rows(network.nodes.getFirst(), "vm", "list"))
                .singleElement()
                .satisfies(row -> assertThat(row.getString("address")).isEqualTo(counter.getHostString()));

        assertThat(qemus()).hasSize(1);
        new MachineConsole(network.nodes.getFirst(), temp).type("counter", "echo $((6 * 7))nd", "42nd");

        network.container("undeploy", "counter").ok();
        await().atMost(SOON).until(() -> qemus().isEmpty());
        // Its address can be that of a container now.
        for (int i = 0; i < 3; i++) {
            int host = i;
            await().atMost(SOON)
                    .until(
                            () -> network.host(host)
                                    .run("ip", "route", "show", "table", "local", "type", "unreachable"),
                            String::isBlank);
        }
    }

    @Test
    void a_machine_starts_again_after_its_fencing_lease_expired() throws Exception {
        network.awaitVoters(3);
        InetSocketAddress counter = network.deploy("fenced", "--vm", "guest", "--memory", "96");
        int holder = holder("fenced");
        NodeProcess own = network.nodes.get(holder);
        List<NodeProcess> others =
                network.nodes.stream().filter(node -> node != own).toList();
        try {
            for (NodeProcess other : others) {
                other.freeze();
            }
            await().atMost(SOON).until(() -> qemus().isEmpty());
        } finally {
            for (NodeProcess other : others) {
                other.resume();
            }
        }
        await().atMost(SOON.multipliedBy(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> count(holder, counter, 1).size() == 1);
        network.container("undeploy", "fenced").ok();
        await().atMost(SOON).until(() -> qemus().isEmpty());
    }

    @Test
    void a_machine_goes_back_to_the_moment_of_a_snapshot() throws Exception {
        InetSocketAddress counter = network.deploy("kept", "--vm", "guest", "--memory", "96");
        int holder = holder("kept");
        assertThat(count(holder, counter, 3)).containsExactly(1, 2, 3);
        NodeProcess founder = network.nodes.getFirst();
        System.out.println(founder.send("vm", "snapshot", "kept", "three").ok().out());
        assertThat(count(holder, counter, 2)).containsExactly(4, 5);
        // A node that does not answer in time is left out.
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(founder, "vm", "snapshots"))
                        .singleElement()
                        .satisfies(row -> assertThat(row.getString("snapshot")).isEqualTo("three")));

        founder.send("vm", "restore", "kept", "three").ok();
        assertThat(count(holder, counter, 2)).containsExactly(4, 5);
        await().atMost(SOON).until(() -> qemus().size() == 1);

        await().atMost(SOON).untilAsserted(() -> {
            assertThat(founder.send("vm", "restore", "kept", "four").err()).contains("there are: three");
            assertThat(founder.send("vm", "snapshot", "kept", "three").err())
                    .contains("there is a snapshot three already");
        });
        founder.send("vm", "delete-snapshot", "kept", "three").ok();
        assertThat(rows(founder, "vm", "snapshots")).isEmpty();
        network.container("undeploy", "kept").ok();
        await().atMost(SOON).until(() -> qemus().isEmpty());
    }

    @Test
    void a_machine_moves_with_its_memory_and_connections() throws Exception {
        int moves = Integer.getInteger("migrations", 0);
        assumeTrue(moves > 0, "it takes -Psoak, or -Dmigrations=N");
        InetSocketAddress counter = network.deploy("moving", "--vm", "guest", "--memory", "96");
        int holder = holder("moving");
        int client = (holder + 1) % 3;
        NodeProcess founder = network.nodes.getFirst();
        network.nodes.get(client).send("component", "load", "containers").ok();
        try (Socket socket = await().atMost(SOON).until(() -> connect(client, counter), Socket::isConnected)) {
            socket.setSoTimeout(60_000);
            assertThat(count(socket, 1)).containsExactly(1);
            // Round the three, so also to the client's node and away from it.
            for (int move = 1; move <= moves; move++) {
                int target = (holder + 2 * move) % 3;
                long begun = System.nanoTime();
                String name = target == 0 ? "founder" : "node" + target;
                System.out.println(
                        founder.send("vm", "migrate", "moving", name).ok().out());
                System.out.printf("moved after %.1f s%n", (System.nanoTime() - begun) / 1e9);
                assertThat(count(socket, 1)).containsExactly(2 * move);
                await().atMost(SOON)
                        .untilAsserted(
                                () -> assertThat(network.holders("moving")).containsExactly(target));
                // It had a copy for that time alone.
                await().atMost(SOON).until(() -> qemus().size() == 1);
                assertThat(count(socket, 1)).containsExactly(2 * move + 1);
            }
        }
        assertThat(founder.send("vm", "migrate", "moving", "nowhere").err()).contains("There is no node nowhere");
        network.container("undeploy", "moving").ok();
        await().atMost(SOON).until(() -> qemus().isEmpty());
    }
}
