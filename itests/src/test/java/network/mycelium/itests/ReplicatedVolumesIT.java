package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.Seeds;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Debian's PostgreSQL on a volume with three copies, under load. `-Dkills=N` adds that many random kills, with
/// short leases.
@Timeout(value = 4, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ReplicatedVolumesIT {
    private static final int NODES = 3;
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private enum Fault {
        POWER_CUT,
        KILLED_DAEMON,
        POWER_CUT_OF_A_COPY,
        KILLED_NODE_PROCESS,
        FROZEN_WRITER,
        PARTITION,
        STOPPED_NODE
    }

    /// The faults that kill a process. A killed daemon is over soonest, so it is chosen most often.
    private static final List<Fault> KILLS = List.of(
            Fault.POWER_CUT,
            Fault.POWER_CUT_OF_A_COPY,
            Fault.KILLED_NODE_PROCESS,
            Fault.KILLED_DAEMON,
            Fault.KILLED_DAEMON,
            Fault.KILLED_DAEMON);

    @TempDir
    Path temp;

    private final Random random = new Random(Seeds.seed("ReplicatedVolumesIT"));
    private ContainerNetwork network;
    private PostgresLoad load;
    /// The node that runs the client and the commands.
    private int witness;

    @BeforeEach
    void programs() {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/qemu-storage-daemon")) && Files.exists(Path.of("/usr/bin/psql")),
                "qemu-storage-daemon or psql is missing; scripts/test-needs installs it");
    }

    private PostgresLoad deploy(String options) throws Exception {
        network.push("postgres");
        TestNetwork.direct(network.nodes.getFirst(), "spores");
        network.awaitVoters(NODES);
        InetSocketAddress server = network.deploy(
                "db", "--image", "postgres", "--volume", "data:/data:replicated," + options, "--wait", "300");
        load = new PostgresLoad(network.host(0), server);
        return load;
    }

    @Test
    void postgresql_misses_no_committed_transaction() throws Exception {
        int kills = Seeds.rounds("kills", 0);
        var settings = new TestNetwork(temp);
        try (var hosts = new ContainerNetwork(temp, NODES, kills == 0 ? settings : settings.withShortTimeouts())) {
            network = hosts;
            try (var _ = deploy("size=2G")) {
                awaitHealed();
                List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
                random.ints(kills, 0, KILLS.size()).forEach(index -> faults.add(KILLS.get(index)));
                for (Fault fault : faults) {
                    survive(fault);
                }
            }
        }
    }

    @Test
    void a_copy_on_a_full_disk_or_a_lost_node_is_replaced_and_can_take_over() throws Exception {
        var settings = new TestNetwork(temp).set("network.mycelium.containers.volumes", "replace.seconds = 15");
        try (var hosts = new ContainerNetwork(temp, NODES, settings)) {
            network = hosts;
            for (int host = 0; host < NODES; host++) {
                network.host(host).run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=300m", "tmpfs", disk(host));
            }
            try (var _ = deploy("size=1G,copies=2")) {
                int writer = await().atMost(LONGEST).until(this::writer, Objects::nonNull);
                int full = awaitOtherCopy(writer, writer);
                witness = writer;
                load.moveTo(network.host(writer));

                fill(full);
                await().atMost(LONGEST).until(() -> health(writer).contains("No space left on device"));
                load.awaitCommits(20);
                int lost = awaitOtherCopy(writer, full);
                await().atMost(LONGEST).until(() -> !copies().containsKey(full));
                network.host(full).run("rm", disk(full) + "/filler");

                network.cutPower(lost);
                assertThat(awaitOtherCopy(writer, lost)).isEqualTo(full);
                network.bootAgain(lost);
                await().atMost(LONGEST).until(() -> !copies().containsKey(lost));
                network.awaitVoters(NODES);

                fill(writer);
                await().atMost(LONGEST).until(() -> writer() == full);
                load.reconnect();
                load.awaitCommits(20);
                assertThat(load.missing()).isEmpty();
            }
        }
    }

    /// Where a node stores its copies.
    private String disk(int host) {
        return network.nodes
                .get(host)
                .home
                .resolve("state/containers/replicated")
                .toString();
    }

    /// The rows of the load soon need a block that the copy does not have yet.
    private void fill(int host) throws IOException {
        network.host(host).run("sh", "-c", "! cat /dev/zero >\"$1\"/filler", "sh", disk(host));
    }

    /// @return the node of an in-sync copy, other than these two
    private int awaitOtherCopy(int writer, int former) {
        return await().atMost(LONGEST)
                .until(
                        () -> copies().entrySet().stream()
                                .filter(one -> one.getValue().equals("in-sync"))
                                .map(Map.Entry::getKey)
                                .filter(host -> host != writer && host != former)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private String health(int host) throws IOException {
        NodeProcess.Answer health = network.nodes.get(host).send("node", "health");
        return health.out() + health.err();
    }

    private void survive(Fault fault) throws Exception {
        int writer = writer();
        int victim = fault == Fault.POWER_CUT_OF_A_COPY ? (writer + 1) % NODES : writer;
        witness = (victim + 1) % NODES;
        load.moveTo(network.host(witness));
        load.awaitCommits(20 + random.nextInt(200));
        NodeProcess node = network.nodes.get(victim);
        long begun = System.nanoTime();
        switch (fault) {
            case POWER_CUT, POWER_CUT_OF_A_COPY -> network.cutPower(victim);
            case KILLED_DAEMON ->
                await().atMost(LONGEST)
                        .until(() -> daemon(writer())
                                .filter(ProcessHandle::destroyForcibly)
                                .isPresent());
            case KILLED_NODE_PROCESS -> {
                node.kill();
                network.bootAgain(victim);
            }
            case FROZEN_WRITER -> node.freeze();
            case PARTITION -> network.host(victim).connect(false);
            case STOPPED_NODE -> node.terminate();
        }
        if (fault != Fault.KILLED_DAEMON && fault != Fault.KILLED_NODE_PROCESS) {
            await().atMost(LONGEST)
                    .until(() -> writer() != victim && !copies().get(victim).equals("current"));
        }
        load.reconnect();
        load.awaitCommits(20);
        System.out.printf(
                "%s: commits again after %d s%n",
                fault, Duration.ofNanos(System.nanoTime() - begun).toSeconds());
        assertNothingMissing(fault);
        switch (fault) {
            case POWER_CUT, POWER_CUT_OF_A_COPY, STOPPED_NODE -> {
                await().atMost(LONGEST).untilAsserted(() -> {
                    assertThat(copies().get(victim)).isIn("stale", "rebuilding");
                    assertThat(health(writer())).contains("db_data has 2 of 3 copies in sync");
                });
                network.bootAgain(victim);
            }
            case FROZEN_WRITER -> node.resume();
            case PARTITION -> network.host(victim).connect(true);
            case KILLED_DAEMON, KILLED_NODE_PROCESS -> {}
        }
        awaitHealed();
        assertNothingMissing(fault);
    }

    private Optional<ProcessHandle> daemon(int host) {
        return network.host(host).processes().stream()
                .filter(process -> process.info().command().orElse("").endsWith("/qemu-storage-daemon"))
                .findFirst();
    }

    /// The column COPY of `volume list`, by the nodes' numbers.
    private Map<Integer, String> copies() throws IOException {
        return rows(network.nodes.get(witness), "volume", "list").stream()
                .collect(Collectors.toMap(
                        row -> Integer.valueOf(
                                row.getString("node").replace("founder", "0").replace("node", "")),
                        row -> row.getString("copy")));
    }

    private int writer() throws IOException {
        return copies().entrySet().stream()
                .filter(one -> one.getValue().equals("current"))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new IOException("no copy is current"));
    }

    private void awaitHealed() {
        await().atMost(LONGEST).untilAsserted(() -> {
            assertThat(copies().values()).containsExactlyInAnyOrder("current", "in-sync", "in-sync");
            assertThat(network.nodes.get(writer()).metric("mycelium_volume_copies_in_sync"))
                    .isEqualTo(NODES);
            for (int host = 0; host < NODES; host++) {
                assertThat(network.containers("db", host)).hasSize(host == writer() ? 1 : 0);
            }
        });
        network.awaitVoters(NODES);
    }

    private void assertNothingMissing(Fault fault) {
        assertThat(load.missing()).as("transactions lost by %s", fault).isEmpty();
    }
}
