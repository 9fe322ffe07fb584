package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a guest wrote to its disk survives maintenance, reloads, a failover and a power cut.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.MethodName.class)
@Tag("vm")
class MachineDisksIT {
    private static final List<String> NAMES = List.of("founder", "node1", "node2");
    /// Where a disk's map has the ID of the boot under which it was last opened.
    private static final int BOOT_ID = 512;

    @TempDir
    static Path temp;

    private static Instant begun;
    private static ContainerNetwork network;

    @BeforeAll
    static void deployable() throws Exception {
        begun = Instant.now();
        network = new ContainerNetwork(temp, NAMES.size());
        // Only operators open a console on another node, and any node may be the one that survives.
        network.network.operators(network.nodes, "node1", "node2");
        direct(network.nodes.getFirst(), "spores");
        network.push("guest");
        for (NodeProcess node : network.nodes) {
            node.send("component", "load", "containers").ok();
        }
        network.awaitVoters(NAMES.size());
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static NodeProcess node(String name) {
        return network.nodes.get(NAMES.indexOf(name));
    }

    private static JSONObject awaitRow(NodeProcess node, String machine, Predicate<JSONObject> condition) {
        return await().atMost(SOON.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> rows(node, "vm", "list").stream()
                                .filter(row -> row.getString("machine").equals(machine))
                                .findFirst()
                                .orElseThrow(),
                        condition);
    }

    private static void awaitRunning(NodeProcess node, String machine, String on) {
        awaitRow(
                node,
                machine,
                row -> row.optString("node").equals(on)
                        && row.getString("status").startsWith("running"));
    }

    /// The quotes keep the echo of the typed line from looking like its answer.
    private static void write(NodeProcess node, String machine, String mark) throws IOException {
        String line = "M=%s; echo $M | dd of=/dev/vda bs=4096 seek=3000 conv=sync,fsync && echo flu''shed";
        new MachineConsole(node, temp).type(machine, line.formatted(mark), "flushed");
    }

    /// @param memory what the guest's shell remembers of [#write]; empty after a boot
    private static void assertGuestHas(NodeProcess node, String machine, String mark, String memory)
            throws IOException {
        String line =
                "echo 3 >/proc/sys/vm/drop_caches; echo \"[$(dd if=/dev/vda bs=4096 skip=3000 count=1 | head -1)/$M]\"";
        new MachineConsole(node, temp).type(machine, line, "[%s/%s]".formatted(mark, memory));
    }

    @Test
    void a_vm_with_replicated_disks_boots_on_another_node_after_a_power_cut() throws Exception {
        NodeProcess founder = network.nodes.getFirst();
        network.deploy(
                "mirrored",
                "--vm",
                "guest",
                "--memory",
                "96",
                "--disk",
                "1G",
                "--data-disk",
                "more:1G",
                "--replicated-disks",
                "--wait",
                "300");
        String home = awaitRow(founder, "mirrored", row -> !row.isNull("node")).getString("node");
        NodeProcess survivor = network.nodes.get((NAMES.indexOf(home) + 1) % NAMES.size());
        write(survivor, "mirrored", "mirrored");
        assertThat(survivor.send("vm", "migrate", "mirrored").err()).contains("do not support live migration");
        assertThat(survivor.send("vm", "snapshot", "mirrored", "first").err()).contains("do not support snapshots");
        assertThat(survivor.send("container", "deploy", "mirrored", "--new-disk")
                        .err())
                .contains("volume remove");

        network.cutPower(NAMES.indexOf(home));
        awaitRow(
                survivor,
                "mirrored",
                row -> !List.of("", home).contains(row.optString("node"))
                        && row.getString("status").startsWith("running"));
        assertGuestHas(survivor, "mirrored", "mirrored", "");

        Path file = temp.resolve("mirrored.raw");
        survivor.send("volume", "export", "mirrored_vm.disk", file.toString()).ok();
        try (InputStream disk = Files.newInputStream(file)) {
            disk.skipNBytes(3000 * 4096);
            assertThat(disk.readNBytes(8)).asString().isEqualTo("mirrored");
        }
        network.bootAgain(NAMES.indexOf(home));
        network.awaitVoters(NAMES.size());
        network.container("undeploy", "mirrored").ok();
        await().atMost(SOON).until(() -> new Qemus(begun, "mirrored").running().isEmpty());
    }

    @Test
    void a_plain_vm_is_drained_migrated_back_and_outlives_reloads() throws Exception {
        NodeProcess founder = network.nodes.getFirst();
        Path userData = Files.writeString(temp.resolve("user-data"), "#cloud-config\npassword: tulip\n");
        network.deploy("plain", "--vm", "guest", "--memory", "96", "--user-data", userData.toString());
        assertThat(node("node1").send("network", "directives", "--json").ok().out())
                .doesNotContain("tulip");
        String home = awaitRow(founder, "plain", row -> !row.isNull("node")).getString("node");
        write(founder, "plain", "plain");

        assertThat(node(home).send("node", "maintenance", "30").ok().out()).contains("The node is drained.");
        awaitRow(founder, "plain", row -> !List.of("", home).contains(row.optString("node")));
        assertGuestHas(founder, "plain", "plain", "plain");

        node(home).send("node", "maintenance", "off").ok();
        await().atMost(SOON)
                .until(() -> rows(founder, "network", "nodes").stream().allMatch(row -> row.isNull("maintenance")));
        founder.send("vm", "migrate", "plain", home).ok();
        awaitRunning(founder, "plain", home);
        Qemus qemus = new Qemus(begun, "plain");
        List<ProcessHandle> running = await().atMost(SOON).until(qemus::running, all -> all.size() == 1);

        direct(founder, "spores", "--set", "grace.seconds=4");
        network.network.publish(founder, BuiltComponents.withVersion("containers", "0.1.1", temp));
        await().atMost(SOON)
                .until(() -> node(home)
                        .send("repo", "search", "containers")
                        .ok()
                        .out()
                        .contains("0.1.1"));
        node(home).send("component", "update", "containers@0.1.1").ok();
        awaitRunning(node(home), "plain", home);
        assertGuestHas(node(home), "plain", "plain", "plain");
        assertThat(qemus.running()).isEqualTo(running);

        network.container("undeploy", "plain").ok();
        await().atMost(SOON).until(() -> qemus.running().isEmpty());
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(founder, "vm", "disks", "plain"))
                        .extracting(row -> row.getString("role"))
                        .containsExactlyInAnyOrder("current", "stale"));
        Path exported = temp.resolve("plain.raw");
        founder.send("vm", "export", "plain", exported.toString()).ok();
        assertThat(Files.readString(exported, ISO_8859_1).indexOf("plain\n", 3000 * 4096))
                .isEqualTo(3000 * 4096);
    }

    /// Also makes the host's disks see another boot, so that they trust only what was flushed.
    private static void cutPower(String name) throws Exception {
        network.cutPower(NAMES.indexOf(name));
        try (Stream<Path> files = Files.walk(node(name).home.resolve("state/containers"))) {
            for (Path map : files.filter(file -> file.endsWith("map")).toList()) {
                try (var file = new RandomAccessFile(map.toFile(), "rw")) {
                    file.seek(BOOT_ID);
                    file.writeBytes("another boot");
                }
            }
        }
    }

    @Test
    void a_replicated_vm_keeps_its_disk_through_a_failover_and_a_power_cut_of_all() throws Exception {
        network.deploy("shop", "--vm", "guest", "--memory", "96", "--ram-backup", "--data-disk", "data:1G");
        JSONObject pair = awaitRow(network.nodes.getFirst(), "shop", row -> !row.isNull("backup"));
        String primary = pair.getString("node");
        String standby = pair.getString("backup");
        String third = NAMES.stream()
                .filter(name -> !List.of(primary, standby).contains(name))
                .findFirst()
                .orElseThrow();
        write(node(third), "shop", "replicated");
        new MachineConsole(node(third), temp)
                .type("shop", "echo data | dd of=/dev/vdc conv=sync,fsync && echo flu''shed", "flushed");

        cutPower(primary);
        awaitRunning(node(third), "shop", standby);
        await().atMost(SOON)
                .until(() -> rows(node(third), "vm", "disks", "shop").stream()
                        .anyMatch(row -> row.getString("role").equals("current")
                                && row.getString("node").equals(standby)));
        cutPower(standby);
        cutPower(third);

        network.bootAgain(NAMES.indexOf(primary));
        network.bootAgain(NAMES.indexOf(third));
        awaitRow(
                node(primary),
                "shop",
                row -> row.getString("status").startsWith("waiting")
                        && row.getString("status").contains(standby));
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(node(primary).send("node", "health").err()).contains("shop", standby));

        network.bootAgain(NAMES.indexOf(standby));
        awaitRunning(node(third), "shop", standby);
        assertGuestHas(node(third), "shop", "replicated", "");
        new MachineConsole(node(third), temp).type("shop", "echo \"[$(head -c 4 /dev/vdc)]\"", "[data]");
        network.container("undeploy", "shop").ok();
    }
}
