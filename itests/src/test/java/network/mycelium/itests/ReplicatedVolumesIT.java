package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.Seeds;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Debian's PostgreSQL on a volume with three copies, under load. `-Dkills=N` adds that many random faults.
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

    @TempDir
    Path temp;

    private final Random random = new Random(Seeds.seed("ReplicatedVolumesIT"));
    private ContainerNetwork network;
    private PostgresLoad load;
    /// The node that runs the client and the commands.
    private int witness;

    @Test
    void postgresql_misses_no_committed_transaction() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/qemu-storage-daemon")) && Files.exists(Path.of("/usr/bin/psql")),
                "qemu-storage-daemon or psql is missing; scripts/test-needs installs it");
        try (var hosts = new ContainerNetwork(temp, NODES)) {
            network = hosts;
            network.push("postgres");
            InetSocketAddress server = network.deploy(
                    "db", "--image", "postgres", "--volume", "data:/data:replicated,size=1G", "--wait", "300");
            network.awaitVoters(NODES);
            await().atMost(LONGEST)
                    .until(() -> network.host(0)
                            .run("pg_isready", "-h", server.getHostString())
                            .contains("accepting"));
            try (var client = new PostgresLoad(network.host(0), server)) {
                load = client;
                awaitHealed();
                List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
                random.ints(Seeds.rounds("kills", 0), 0, faults.size())
                        .forEach(index -> faults.add(Fault.values()[index]));
                for (Fault fault : faults) {
                    survive(fault);
                }
            }
        }
    }

    private void survive(Fault fault) throws Exception {
        int writer = writer();
        int victim = fault == Fault.POWER_CUT_OF_A_COPY ? (writer + 1) % NODES : writer;
        witness = (victim + 1) % NODES;
        load.moveTo(network.host(witness));
        awaitCommits(20 + random.nextInt(200));
        NodeProcess node = network.nodes.get(victim);
        long begun = System.nanoTime();
        switch (fault) {
            case POWER_CUT, POWER_CUT_OF_A_COPY -> network.cutPower(victim);
            case KILLED_DAEMON -> assertThat(daemon(victim).destroyForcibly()).isTrue();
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
        awaitCommits(20);
        System.out.printf(
                "%s: commits again after %d s%n",
                fault, Duration.ofNanos(System.nanoTime() - begun).toSeconds());
        assertNothingMissing(fault);
        switch (fault) {
            case POWER_CUT, POWER_CUT_OF_A_COPY, STOPPED_NODE -> {
                assertThat(copies().get(victim)).isEqualTo("stale");
                NodeProcess.Answer health = network.nodes.get(writer()).send("node", "health");
                assertThat(health.out() + health.err()).contains("db_data has 2 of 3 copies in sync");
                network.bootAgain(victim);
            }
            case FROZEN_WRITER -> node.resume();
            case PARTITION -> network.host(victim).connect(true);
            case KILLED_DAEMON, KILLED_NODE_PROCESS -> {}
        }
        awaitHealed();
        assertNothingMissing(fault);
    }

    private ProcessHandle daemon(int host) {
        return network.host(host).processes().stream()
                .filter(process -> process.info().command().orElse("").endsWith("/qemu-storage-daemon"))
                .findFirst()
                .orElseThrow();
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

    private void awaitCommits(int more) {
        int before = load.count();
        await().atMost(LONGEST).until(() -> load.count() >= before + more);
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
        Set<String> missing = new HashSet<>(load.committed());
        await().atMost(SOON)
                .until(() -> load.query("select n from numbers"), rows -> !rows.isEmpty())
                .lines()
                .forEach(missing::remove);
        assertThat(missing).as("transactions lost by %s", fault).isEmpty();
    }
}
