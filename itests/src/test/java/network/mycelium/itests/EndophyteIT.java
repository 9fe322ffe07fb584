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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A virtual machine that goes on when its node dies, and nobody who speaks with it notices more than a pause.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("vm")
class EndophyteIT {
    private static final String NAME = "ticker";
    /// Numbers that a client asks for in a row.
    private static final int ROW = 50;
    /// For a machine that is protected after a start or a failure.
    private static final Duration COPIED = SOON.multipliedBy(2);

    private static final int ANSWER_MILLIS = 120_000;
    private static final boolean ALL_FAULTS = Boolean.getBoolean("machine.faults");
    private static final String SOAK = "it takes -Psoak, or -Dmachine.faults=true";

    @TempDir
    static Path temp;

    private static Instant begun;
    private static ContainerNetwork network;
    private static InetSocketAddress counter;

    @BeforeAll
    static void deployed() throws Exception {
        begun = Instant.now();
        network = new ContainerNetwork(temp, 3);
        direct(network.nodes.getFirst(), "spores");
        network.push("guest");
        // The guest checks each of these pages twice a second, and changes a quarter of them.
        Path file = Files.writeString(temp.resolve("machine.json"), """
                {"name": "%s", "image": "guest", "resources": {"memoryMiB": 96},
                 "machine": {"arguments": "memory=4 changed=1 rest=500", "ramBackup": true}}""".formatted(NAME));
        counter = network.deploy("--file", file.toString());
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            try {
                network.container("undeploy", NAME).ok();
                await("end of all that ran it").atMost(SOON).until(() -> qemus().isEmpty());
            } finally {
                network.close();
            }
        }
    }

    /// A client of the counter in the machine, on one connection. The counter tells each number once.
    private static final class Client implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader answers;
        private int last;

        Client(int host) throws IOException {
            // The machine's address is led there a moment after the component is loaded.
            this.socket = await().atMost(SOON)
                    .until(
                            () -> network.host(host).call(() -> {
                                var fresh = new Socket();
                                fresh.connect(counter, 2_000);
                                fresh.setSoTimeout(ANSWER_MILLIS);
                                return fresh;
                            }),
                            Socket::isConnected);
            this.answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            try {
                this.last = Integer.parseInt(ask());
            } catch (IOException e) {
                String sockets = network.host(host).run("sh", "-c", "ss -tanp; ip route show table all");
                List<String> console = network.container("logs", NAME)
                        .out()
                        .lines()
                        .filter(line -> !line.contains("memory: round"))
                        .toList();
                throw new IOException("%s got no answer.%n%s%nConsole: %s".formatted(socket, sockets, console), e);
            }
        }

        private String ask() throws IOException {
            socket.getOutputStream().write('\n');
            return Optional.ofNullable(answers.readLine()).orElseThrow(EOFException::new);
        }

        void count(int times) throws IOException {
            for (int i = 0; i < times; i++) {
                last++;
                assertThat(ask()).isEqualTo(Integer.toString(last));
            }
        }

        /// The same, and tells how long the first answer took after something had happened.
        void countAfter(String what) throws IOException {
            long happened = System.nanoTime();
            count(1);
            System.out.printf("an answer %.1f s after %s%n", (System.nanoTime() - happened) / 1e9, what);
            count(ROW);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    /// Where the machine is, by the numbers of the nodes.
    ///
    /// @param other has nothing of it
    private record Place(int holder, int backup, int other) {}

    private static int number(String node) {
        return node.equals("founder") ? 0 : Integer.parseInt(node.substring("node".length()));
    }

    /// Waits until the next fault can be survived.
    private static Place awaitPlace() {
        network.awaitVoters(3);
        var holder = new AtomicInteger();
        var backup = new AtomicInteger();
        // A process is started for each question.
        await("a copy").atMost(COPIED).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            holder.set(network.holders(NAME).getFirst());
            assertThat(rows(network.nodes.get(holder.get()), "ram", "status"))
                    .singleElement()
                    .satisfies(row -> {
                        assertThat(row.getString("state")).isEqualTo("protected");
                        backup.set(number(row.getString("backup")));
                    });
        });
        await("end of all others").atMost(SOON).until(() -> qemus().size() == 2);
        return new Place(holder.get(), backup.get(), 3 - holder.get() - backup.get());
    }

    private static List<ProcessHandle> qemus() {
        return new Qemus(begun, NAME).running();
    }

    private static Client clientAt(int node) throws IOException {
        network.nodes.get(node).send("component", "load", "containers").ok();
        return new Client(node);
    }

    @Test
    @Tag("smoke")
    void a_connection_goes_on_at_the_standby_when_the_node_of_its_machine_is_killed() throws Exception {
        Place place;
        try (Client client = clientAt(awaitPlace().other())) {
            client.count(ROW);
            // On a busy host the VM may have lost its standby meanwhile, and has to get a new one first.
            place = awaitPlace();
            network.nodes.get(place.holder()).kill();
            client.countAfter("its node was killed");
        }
        network.bootAgain(place.holder());
        assertThat(awaitPlace().holder()).isEqualTo(place.backup());
    }

    @Test
    void a_connection_goes_on_each_time_the_node_of_its_machine_is_killed() throws Exception {
        Place first = awaitPlace();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(network.nodes.getFirst(), "vm", "list"))
                        .singleElement()
                        .satisfies(row -> {
                            assertThat(number(row.getString("node"))).isEqualTo(first.holder());
                            assertThat(number(row.getString("backup"))).isEqualTo(first.backup());
                        }));
        try (Client client = clientAt(first.other())) {
            client.count(ROW);
            network.nodes.get(first.holder()).kill();
            client.countAfter("its node was killed");
            network.bootAgain(first.holder());
            Place second = awaitPlace();
            assertThat(second.holder()).isEqualTo(first.backup());

            assertPagesAreRight();

            network.cutPower(second.holder());
            client.countAfter("the next one lost its power");
            network.bootAgain(second.holder());
            assertThat(awaitPlace().holder()).isEqualTo(second.backup());
            client.count(ROW);
            assertPagesAreRight();
        }
    }

    /// As the guest tells it where it runs now.
    private static void assertPagesAreRight() {
        String console = await().atMost(SOON)
                .until(() -> network.container("logs", NAME).out(), said -> said.contains("memory: round"));
        assertThat(console).doesNotContain("is wrong");
    }

    /// @param signal as `kill` takes it
    private static void signalQemu(int node, String signal) throws IOException {
        NodeProcess process = network.nodes.get(node);
        String container = rows(process, "container", "stats").getFirst().getString("container");
        var told = new JSONObject(
                process.send("container", "inspect", container, "--json").ok().out());
        network.host(node).run("kill", signal, Long.toString(told.getLong("process")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-KILL", "-STOP"})
    void a_machine_goes_on_where_its_copy_is_when_its_qemu_crashes_or_hangs(String signal) throws Exception {
        assumeTrue(signal.equals("-KILL") || ALL_FAULTS, SOAK);
        Place place = awaitPlace();
        try (Client client = clientAt(place.other())) {
            signalQemu(place.holder(), signal);
            client.countAfter("its QEMU got " + signal);
            assertThat(awaitPlace().holder()).isEqualTo(place.backup());
            client.count(ROW);
            assertPagesAreRight();
        }
    }

    @Test
    void a_copy_whose_qemu_crashed_is_made_anew() throws Exception {
        assumeTrue(ALL_FAULTS, SOAK);
        Place before = awaitPlace();
        try (Client client = clientAt(before.other())) {
            List<ProcessHandle> both = qemus();
            signalQemu(before.backup(), "-KILL");
            client.countAfter("the QEMU of its copy was killed");
            await().atMost(COPIED).until(() -> !both.containsAll(qemus()));
            Place after = awaitPlace();
            signalQemu(after.holder(), "-KILL");
            client.countAfter("its own was killed");
            assertThat(awaitPlace().holder()).isEqualTo(after.backup());
        }
    }

    @Test
    void a_machine_that_hangs_without_a_copy_starts_anew() throws Exception {
        assumeTrue(ALL_FAULTS, SOAK);
        Place place = awaitPlace();
        network.nodes.get(place.other()).send("component", "load", "containers").ok();
        List<ProcessHandle> both = qemus();
        signalQemu(place.holder(), "-STOP");
        signalQemu(place.backup(), "-KILL");
        await("end of the one that hangs")
                .atMost(COPIED)
                .until(() -> both.stream().noneMatch(ProcessHandle::isAlive));
        awaitPlace();
        try (Client client = new Client(place.other())) {
            client.count(ROW);
        }
    }

    @Test
    void an_operator_pauses_its_replication_and_has_it_go_on_at_its_copy() throws Exception {
        assumeTrue(ALL_FAULTS, SOAK);
        Place place = awaitPlace();
        NodeProcess holder = network.nodes.get(place.holder());
        NodeProcess backup = network.nodes.get(place.backup());
        String guest = rows(holder, "ram", "status").getFirst().getString("guest");
        try (Client client = clientAt(place.other())) {
            assertThat(rows(backup, "ram", "copies"))
                    .extracting(row -> row.getString("guest"))
                    .containsExactly(guest);
            holder.send("ram", "pause", guest).ok();
            await().atMost(SOON).until(() -> rows(backup, "ram", "copies").isEmpty());
            client.count(ROW);
            holder.send("ram", "resume", guest).ok();
            assertThat(awaitPlace()).isEqualTo(place);
            holder.send("ram", "migrate", guest).ok();
            await().atMost(SOON).until(() -> network.holders(NAME).equals(List.of(place.backup())));
            client.count(ROW);
        }
    }

    @Test
    void nobody_notices_that_the_copy_is_lost() throws Exception {
        Place place = awaitPlace();
        try (Client client = clientAt(place.other())) {
            network.nodes.get(place.backup()).kill();
            client.countAfter("the node of the copy was killed");
            network.bootAgain(place.backup());
            assertThat(awaitPlace().holder()).isEqualTo(place.holder());
            client.count(ROW);
        }
    }

    @Test
    void a_machine_whose_node_froze_is_not_heard_beside_its_successor() throws Exception {
        Place place = awaitPlace();
        try (Client client = clientAt(place.other())) {
            network.nodes.get(place.holder()).freeze();
            try {
                client.countAfter("its node froze");
                // Its fence has ended by then.
                await("a copy at the third node and no other machine")
                        .atMost(COPIED)
                        .until(() -> qemus().size() == 2);
            } finally {
                network.nodes.get(place.holder()).resume();
            }
            client.count(ROW);
            assertThat(awaitPlace().holder()).isEqualTo(place.backup());
            client.count(ROW);
        }
    }

    /// The ID of the current disk, as the node that has it reports it.
    private static Object disk(int node) throws IOException {
        return rows(network.nodes.get(node), "vm", "disks", NAME).stream()
                .filter(row -> row.getString("role").equals("current") && number(row.getString("node")) == node)
                .map(row -> row.getString("disk"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_machine_whose_two_nodes_died_starts_from_its_disk() throws Exception {
        assumeTrue(ALL_FAULTS, SOAK);
        Place place = awaitPlace();
        network.nodes.get(place.other()).send("component", "load", "containers").ok();
        Object disk = disk(place.holder());
        // In this order the copy has no time to go on.
        network.nodes.get(place.backup()).kill();
        network.nodes.get(place.holder()).kill();
        // The others could run it from here on, and would begin anew.
        network.bootAgain(place.backup());
        network.bootAgain(place.holder());
        assertThat(awaitPlace().holder()).isEqualTo(place.holder());
        assertThat(disk(place.holder())).isEqualTo(disk);
        try (Client client = new Client(place.other())) {
            client.count(ROW);
        }
    }

    @Test
    void a_node_that_is_stopped_hands_its_machine_over() throws Exception {
        Place place = awaitPlace();
        try (Client client = clientAt(place.other())) {
            network.nodes.get(place.holder()).send("node", "stop").ok();
            client.countAfter("its node was told to stop");
            network.nodes.get(place.holder()).awaitExit();
            client.count(ROW);
            network.bootAgain(place.holder());
            assertThat(awaitPlace().holder()).isEqualTo(place.backup());
            client.count(ROW);
        }
    }
}
