package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/replicated-volumes.md on three hosts, with the faults that it describes. The founder never fails.
@Timeout(value = 2400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicatedVolumesPageIT {
    private static final String PAGE = "docs/replicated-volumes.md";
    private static final Duration LONGEST = Duration.ofMinutes(5);

    @TempDir
    static Path temp;

    private static ContainerNetwork network;
    private static NodeProcess founder;
    private static DocumentedNodes pages;

    @BeforeAll
    static void nodes() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/qemu-storage-daemon")),
                "qemu-storage-daemon is missing; scripts/test-needs installs it");
        Files.createSymbolicLink(
                Files.createDirectories(temp.resolve("home/.mycelium")).resolve("node"), temp.resolve("node0"));
        network = new ContainerNetwork(temp, 3);
        founder = network.nodes.getFirst();
        pages = new DocumentedNodes(temp);
        network.push("busybox");
        TestNetwork.direct(founder, "spores");
        network.awaitVoters(3);
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static void run(int block, int birch) throws Exception {
        String page = Files.readString(ForeignPeers.checkout().resolve(PAGE))
                .replace("birch", "node" + birch)
                .replace("cedar", "node" + (3 - birch));
        List<ConsoleBlock> blocks = ConsoleBlock.of(PAGE, page.lines().toList());
        assertThat(blocks).hasSize(9).allMatch(ConsoleBlock::isRun);
        assertThat(pages.run(blocks.get(block))).isEmpty();
    }

    private static void awaitCopies(String deployment, String... states) {
        await().atMost(LONGEST)
                .untilAsserted(() -> assertThat(rows(founder, "volume", "list", deployment))
                        .extracting(row -> row.getString("copy"))
                        .containsExactlyInAnyOrder(states));
    }

    /// Waits until the deployment serves on another node than this one.
    private static int awaitHolder(String deployment, int other) {
        return await().atMost(LONGEST)
                .until(() -> network.holders(deployment), all -> all.size() == 1 && all.getFirst() != other)
                .getFirst();
    }

    private static String in(String deployment, String script) throws IOException {
        return network.container("exec", deployment, "--", "sh", "-c", script)
                .ok()
                .out()
                .strip();
    }

    private static void deploy(String name, String options, String... more) throws IOException {
        founder.send("node", "maintenance", "30").ok();
        await().atMost(SOON)
                .until(() -> rows(network.nodes.get(1), "network", "nodes").stream()
                        .anyMatch(node -> !node.isNull("maintenance")));
        String words =
                "%s --image busybox --command sleep --command 100000 --wait 300 --volume data:/data:replicated,size=1G,%s";
        network.deploy(Stream.concat(Stream.of(words.formatted(name, options).split(" ")), Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void postgresql_fails_over_grows_and_is_restored_from_a_snapshot() throws Exception {
        founder.send("node", "maintenance", "off").ok();
        network.push("postgres");
        run(0, 1);
        if (network.holders("db").equals(List.of(0))) {
            assertThat(founder.send("node", "maintenance", "30").ok().out()).contains("The node is drained.");
            founder.send("node", "maintenance", "off").ok();
        }
        int birch = awaitHolder("db", 0);
        awaitCopies("db", "current", "in-sync", "in-sync");

        network.cutPower(birch);
        awaitHolder("db", birch);
        await().atMost(LONGEST)
                .until(() -> in("db", "/usr/lib/postgresql/15/bin/pg_isready -h localhost || :")
                        .contains("accepting"));
        run(1, birch);
        network.bootAgain(birch);
        awaitCopies("db", "current", "in-sync", "in-sync");

        run(4, birch);
        run(5, birch);
        await().atMost(LONGEST).until(() -> Long.parseLong(in("db", "df -m /data | awk 'END { print $2 }'")) > 2_800);
        assertThat(network.container("deploy", "db", "--volume", "data:/data:replicated,size=1G")
                        .err())
                .contains("cannot shrink");
        assertThat(network.container("deploy", "db", "--volume", "data:/data").err())
                .contains("is a replicated volume");
        assertThat(founder.send("volume", "remove", "db_data", "--yes").err()).contains("in use");
        assertThat(founder.send("volume", "force", "db_data", "node1", "--yes").err())
                .contains("Nothing has to be forced");

        run(6, birch);
        run(7, birch);
        run(8, birch);
        String[] restored = {"current", "in-sync", "in-sync", "retained", "retained", "retained"};
        awaitCopies("db", restored);
        assertThat(founder.send("ipfs", "pin", "ls").ok().out()).contains("snapshot db_data/before-update");
        founder.send("volume", "delete-snapshot", "db_data", "before-update", "--yes")
                .ok();
        assertThat(rows(founder, "volume", "snapshots")).isEmpty();
        network.undeploy("db");
        awaitCopies("db", restored);
    }

    @Test
    void without_an_in_sync_copy_the_container_waits_until_an_operator_forces_a_stale_one() throws Exception {
        deploy("notes", "copies=2,encrypted");
        int cedar = awaitHolder("notes", 0);
        int birch = 3 - cedar;
        awaitCopies("notes", "current", "in-sync");
        in("notes", "echo both >/data/file; sync /data/file /data");
        network.cutPower(birch);
        in("notes", "echo cedar >/data/file; sync /data/file");
        network.cutPower(cedar);
        network.bootAgain(birch);

        await().atMost(LONGEST)
                .until(() -> network.container("services", "notes").out().contains("where notes_data is in sync"));
        run(2, birch);
        assertThat(network.nodes
                        .get(birch)
                        .send("volume", "export", "notes_data", temp + "/stale.tar")
                        .err())
                .contains("is stale", "node" + cedar);
        assertThat(founder.send("volume", "force", "notes_data", "node" + birch).exit())
                .isEqualTo(1);
        run(3, birch);
        awaitHolder("notes", cedar);
        assertThat(in("notes", "cat /data/file")).isEqualTo("both");

        network.bootAgain(cedar);
        awaitCopies("notes", "current", "in-sync", "retained");
        String retained = rows(founder, "volume", "list", "notes").stream()
                .filter(row -> row.getString("copy").equals("retained"))
                .findFirst()
                .orElseThrow()
                .getString("name");
        String file = temp.resolve("lost.tar").toString();
        network.nodes.get(cedar).send("volume", "export", retained, file).ok();
        assertThat(network.host(0).run("tar", "-xOf", file, "./file")).isEqualTo("cedar\n");
        network.undeploy("notes");
        network.awaitVoters(3);
    }

    @Test
    void an_export_right_after_scaling_to_zero_has_the_last_writes_on_another_node_too() throws Exception {
        deploy("last", "copies=2");
        NodeProcess other = network.nodes.get(3 - awaitHolder("last", 0));
        awaitCopies("last", "current", "in-sync");
        String file = temp.resolve("last.tar").toString();
        in("last", "echo unsynced >/data/file");

        var before = rows(other, "network", "directives").stream()
                .map(row -> row.get("number"))
                .toList();
        founder.send("container", "scale", "last", "0").ok();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(other, "network", "directives"))
                        .extracting(row -> row.get("number"))
                        .isNotEqualTo(before));
        other.send("volume", "export", "last_data", file).ok();

        assertThat(network.host(0).run("tar", "-xOf", file, "./file")).isEqualTo("unsynced\n");
        network.undeploy("last");
    }

    private static String served(String deployment) throws IOException {
        network.deploy(deployment, "--replicas", "1", "--wait", "300");
        return in(deployment, "cat /data/file");
    }

    private static String awaitRetained(String deployment, String node, String form) {
        return await().atMost(LONGEST)
                .until(
                        () -> rows(founder, "volume", "list", deployment).stream()
                                .filter(row -> row.getString("node").equals(node))
                                .map(row -> row.getString("name"))
                                .filter(name -> name.matches(form))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void an_operator_switches_to_what_another_node_imported_and_back_to_the_retained_copy() throws Exception {
        founder.send("node", "maintenance", "off").ok();
        network.deploy(
                "undo --image busybox --command sleep --command 100000 --wait 300 --volume data:/data:replicated,size=1G"
                        .split(" "));
        awaitCopies("undo", "current", "in-sync", "in-sync");
        in("undo", "echo old >/data/file; sync /data/file /data");
        founder.send("container", "scale", "undo", "0").ok();
        Files.writeString(Files.createDirectory(temp.resolve("new")).resolve("file"), "new");
        String file = temp.resolve("new.tar").toString();
        network.host(0).run("tar", "-C", temp.resolve("new").toString(), "-cf", file, ".");
        await().atMost(LONGEST).until(() -> network.holders("undo").isEmpty());

        assertThat(network.nodes
                        .get(1)
                        .send("volume", "import", "undo_data", file, "--yes")
                        .ok()
                        .out())
                .contains("`volume force undo_data node1`");
        awaitRetained("undo", "node1", "undo_data.imported");
        founder.send("volume", "force", "undo_data", "node1", "--yes").ok();
        assertThat(served("undo")).isEqualTo("new");

        String old = awaitRetained("undo", "founder", "undo_data-.*");
        founder.send("container", "scale", "undo", "0").ok();
        founder.send("volume", "restore", "undo_data", old, "--yes").ok();
        // Scripts of earlier releases continue so.
        founder.send("volume", "force", "undo_data", "founder", "--yes").ok();
        assertThat(served("undo")).isEqualTo("old");
        network.undeploy("undo");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void removing_the_primary_spore_names_the_deployments_that_need_it() throws Exception {
        deploy("needy", "copies=1");

        assertThat(founder.send("network", "undirect", "spores").ok().err())
                .contains("containers/needy: ", "fencing lease", "its replicated volume");
    }

    @Test
    void a_drain_of_a_stateful_replica_builds_a_copy_on_the_target_first() throws Exception {
        deploy("solo", "copies=1", "--stateful");
        int holder = awaitHolder("solo", 0);
        in("solo/0", "echo unsynced >/data/file");

        assertThat(network.nodes
                        .get(holder)
                        .send("node", "maintenance", "30")
                        .ok()
                        .out())
                .contains("The node is drained.");

        assertThat(awaitHolder("solo", holder)).isEqualTo(3 - holder);
        assertThat(in("solo/0", "cat /data/file")).isEqualTo("unsynced");
        awaitCopies("solo", "current");
        network.nodes.get(holder).send("node", "maintenance", "off").ok();
        network.undeploy("solo");
    }
}
