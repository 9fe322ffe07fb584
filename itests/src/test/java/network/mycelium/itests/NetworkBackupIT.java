package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeControl;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Backups of a network to a directory: every kind of data, the failures, and the size of a second backup.
@Timeout(value = 2400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("recovery")
class NetworkBackupIT {
    private static final String SCHEDULE = "mycelium backup schedule repository --passphrase-file passphrase --create";
    private static final String RESTORE = "mycelium restore --from repository --passphrase-file passphrase";
    private static final String PASSPHRASE = "a long way to the cellar";
    private static final String SLEEP = " --image busybox --command sleep --command 100000 --wait 300";
    private static final String OBJECTS = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: files}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    private static final String PROJECT = """
            name: p
            services:
              app: {image: busybox, command: [sleep, "100000"], volumes: ["files:/files", "own:/own", "%1$s:/in"]}
              web: {image: busybox, command: [sleep, "100000"], volumes: ["files:/files"]}
              reader: {image: busybox, command: [sleep, "100000"], volumes: ["%1$s:/in:ro"]}
            volumes: {files: {}, own: {}}
            """;

    private static final String MOVING = """
            {"name": "moving", "image": "busybox", "command": ["sleep", "100000"],
             "volumes": [{"kind": "network", "source": "d", "target": "/d"}]}""";

    @TempDir
    Path temp;

    @BeforeEach
    void passphrase() throws IOException {
        HostShell.assumePrograms();
        Files.writeString(temp.resolve("passphrase"), PASSPHRASE + "\n");
    }

    private HostShell shell(ContainerNetwork network, int node) {
        return new HostShell(network.host(node), network.nodes.get(node).home, temp);
    }

    private static void deploy(ContainerNetwork network, String words) throws IOException {
        network.deploy(words.split(" "));
    }

    private static String in(HostShell shell, String deployment, String script) throws IOException {
        return NodeControl.send(shell.home(), "container", "exec", deployment, "--", "sh", "-ec", script)
                .ok()
                .out()
                .strip();
    }

    @Test
    void all_that_a_lost_member_had_comes_back_on_the_restored_node() throws Exception {
        try (var network = new ContainerNetwork(temp, 2)) {
            HostShell founder = shell(network, 0);
            HostShell member = shell(network, 1);
            NodeProcess operator = network.nodes.getFirst();
            network.push("busybox");
            network.push("guest");
            TestNetwork.direct(operator, "spores");
            TestNetwork.direct(operator, "ipfs");
            founder.ok("echo hidden | mycelium container secret set token --file -");
            network.network.publish(operator, "1.0.0");
            founder.ok("mycelium node maintenance 30");
            member.awaitAnswer("T", "network", "nodes");
            deploy(network, "notes" + SLEEP + " --volume a:/a --volume b:/b:encrypted --secret token");
            deploy(network, "shop --vm guest --memory 96 --disk 1G --wait 300");
            assertThat(network.holders("notes")).containsExactly(1);
            founder.ok("mycelium node maintenance off");
            in(founder, "notes", "echo one >/a/file; echo two >/b/file");
            new MachineConsole(operator, temp)
                    .type(
                            "shop",
                            "echo three | dd of=/dev/vda bs=4096 seek=3000 conv=sync,fsync && echo flu''shed",
                            "flushed");
            TestNetwork.awaitActive(network.nodes.get(1), "ipfs");
            founder.ok("mycelium spore put answer 42");
            member.ok("echo four >four; mycelium ipfs add four; echo five | mycelium ipfs files write /five --create");
            String cid = Pattern.compile("baf\\w+|Qm\\w+")
                    .matcher(member.ok("mycelium ipfs add four"))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
            founder.ok("mycelium component load jobs; echo six >six; mycelium lineage commit draft six");
            Files.writeString(temp.resolve("objects.yaml"), OBJECTS);
            founder.ok("mycelium component load kubernetes");
            founder.awaitAnswer("created", "container", "deploy", "-f", temp + "/objects.yaml", "--dry-run");
            founder.ok("mycelium deploy -f objects.yaml");

            assertThat(member.refused(SCHEDULE)).contains("Only an operator");
            founder.ok(SCHEDULE);
            founder.awaitAnswer("node/home/founder", "backup", "list", "--json");
            founder.awaitAnswer("containers/disk/shop", "backup", "list", "--json");
            assertThat(founder.send("backup", "list")).doesNotContain("without");
            failures_fail_health_until_they_end(member);
            a_volume_is_restored_beside_the_live_one(founder, member);
            assertThat(founder.refused("grep -rlF '%s' node0 node1 -D skip".formatted(PASSPHRASE)))
                    .isEmpty();

            network.cutPower(0);
            a_network_that_lives_is_not_rebuilt(network);
            network.cutPower(1);
            var restored = new HostShell(network.laboratory.add(), temp.resolve("restored"), temp);
            restored.ok(RESTORE);

            restored.awaitAnswer(
                    "one\ntwo\nhidden",
                    "container",
                    "exec",
                    "notes",
                    "--",
                    "cat",
                    "/a/file",
                    "/b/file",
                    "/run/secrets/token");
            assertThat(restored.ok("mycelium spore get answer")).contains("42");
            assertThat(restored.ok("mycelium ipfs cat " + cid + "; mycelium ipfs files read /five"))
                    .isEqualTo("four\nfive");
            assertThat(restored.ok("mycelium ipfs pin ls")).contains(cid);
            assertThat(restored.ok("mycelium lineage restore draft draft >/dev/null; cat draft"))
                    .isEqualTo("six");
            restored.awaitAnswer(
                    "persistentvolumeclaim/files", "container", "deploy", "-f", temp + "/objects.yaml", "--dry-run");
            assertThat(restored.ok("mycelium deploy -f objects.yaml"))
                    .contains("unchanged")
                    .doesNotContain("created");
            restored.ok("mycelium component load weather");
            restored.awaitAnswer("running", "vm", "list");
            assertThat(
                            restored.ok(
                                    "mycelium vm export shop disk >/dev/null; dd if=disk bs=4096 skip=3000 count=1 status=none | head -1"))
                    .isEqualTo("three");
        }
    }

    @Test
    void an_undeployed_project_returns_and_volumes_without_a_backup_are_named() throws Exception {
        try (var network = new ContainerNetwork(temp, 2)) {
            HostShell founder = shell(network, 0);
            Path path = Files.createDirectory(temp.resolve("in"));
            for (NodeProcess node : network.nodes) {
                Files.writeString(node.home.resolve("config/container-paths"), path + "\n");
            }
            Files.writeString(temp.resolve("compose.yaml"), PROJECT.formatted(path));
            network.push("busybox");
            TestNetwork.direct(network.nodes.getFirst(), "spores");
            founder.ok("mycelium node maintenance 30");
            shell(network, 1).awaitAnswer("T", "network", "nodes");
            founder.ok("mycelium deploy -f compose.yaml --wait 300");
            in(founder, "app.p", "echo one >/files/file; echo two >/own/file");
            founder.ok("mycelium undeploy -f compose.yaml");
            founder.ok(SCHEDULE);
            founder.awaitAnswer("containers/volume/p.shared.volumes_files", "backup", "list");
            deploy(network, "late" + SLEEP + " --volume data:/data");
            deploy(network, "mirror" + SLEEP + " --volume data:/data:replicated,size=1G");
            founder.ok("mycelium node maintenance off; mycelium backup run");
            network.cutPower(0);
            network.cutPower(1);

            var restored = new HostShell(network.laboratory.add(), temp.resolve("restored"), temp);
            assertThat(restored.ok(RESTORE))
                    .contains("`volume choose late_data founder --empty`", "`volume choose %s founder`".formatted(path))
                    .doesNotContain("p.shared");
            assertThat(restored.ok("mycelium volume list p.shared.volumes_files"))
                    .containsPattern("founder +current")
                    .containsPattern("node1 +lost");
            assertThat(restored.refused("mycelium deploy -f compose.yaml")).contains("`volume choose app.p founder`");
            restored.ok("mycelium volume choose %s founder --yes".formatted(path));
            restored.ok("mycelium deploy -f compose.yaml --wait 300");
            assertThat(in(restored, "app.p", "cat /files/file /own/file")).isEqualTo("one\ntwo");
            assertThat(in(restored, "web.p", "cat /files/file")).isEqualTo("one");
            restored.ok("mycelium volume choose late_data founder --empty --yes");
            restored.awaitAnswer("/data", "container", "exec", "late", "--", "ls", "-d", "/data");
        }
    }

    @Test
    void a_rehearsal_brings_a_network_volume_back_and_names_the_data_of_each_node() throws Exception {
        try (var network = new ContainerNetwork(temp, 2)) {
            HostShell founder = shell(network, 0);
            HostShell member = shell(network, 1);
            Path path = Files.createDirectory(temp.resolve("in"));
            for (NodeProcess node : network.nodes) {
                Files.writeString(node.home.resolve("config/container-paths"), path + "\n");
            }
            network.push("busybox");
            TestNetwork.direct(network.nodes.getFirst(), "spores");
            TestNetwork.direct(network.nodes.getFirst(), "ipfs");
            deploy(network, "each" + SLEEP + " --replicas all --volume d:/d --volume %s:/in".formatted(path));
            founder.ok("mycelium node maintenance 30");
            member.awaitAnswer("T", "network", "nodes");
            Files.writeString(temp.resolve("moving.json"), MOVING);
            founder.ok("mycelium deploy -f moving.json --wait 300");
            founder.ok("mycelium node maintenance off");
            founder.ok(SCHEDULE + " --keep last=20");
            founder.awaitAnswer("node/home/founder", "backup", "list");
            // After the keys were backed up.
            in(founder, "moving", "echo late >/d/file");
            founder.ok("mycelium scale moving 0");
            await().atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> !founder.ok("mycelium spore locks").contains("moving_d"));
            assertThat(member.ok("mycelium backup run")).contains("containers/network/moving_d");
            assertThat(founder.refused(SCHEDULE + " --keep last=1")).contains("deletes", "--yes");
            assertThat(founder.send("node", "health")).doesNotContain("last=1,");
            network.cutPower(0);
            network.cutPower(1);

            var restored = new HostShell(network.laboratory.add(), temp.resolve("restored"), temp);
            assertThat(restored.ok(RESTORE + " --rehearse"))
                    .contains("`volume choose each founder`", "containers/volume/each_d/node1-")
                    .doesNotContain("each_d/founder-");
            restored.ok("mycelium scale moving 1");
            restored.awaitAnswer("late", "container", "exec", "moving", "--", "cat", "/d/file");
            Files.writeString(restored.home().resolve("config/container-paths"), path + "\n");
            restored.awaitAnswer("without " + path, "container", "services");
            restored.ok("mycelium volume choose each founder --yes");
            restored.awaitAnswer("/in", "container", "exec", "each", "--", "ls", "-d", "/in");
            assertThat(restored.ok("restic -r repository -p passphrase snapshots --json"))
                    .doesNotContainPattern("series=\\w+\\.");
            assertThat(restored.ok(SCHEDULE + " --at 04:00")).contains("--every 1d --at 04:00 --keep last=20,");
        }
    }

    private void failures_fail_health_until_they_end(HostShell member) throws Exception {
        Files.move(temp.resolve("repository"), temp.resolve("unplugged"));
        assertThat(member.refused("mycelium backup run")).contains("has no repository");
        assertThat(member.refused("mycelium node health"))
                .containsPattern("the backup of .* failed: .* has no repository");
        Files.move(temp.resolve("unplugged"), temp.resolve("repository"));
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> !member.send("node", "health").contains("the backup of"));
    }

    private void a_volume_is_restored_beside_the_live_one(HostShell founder, HostShell member) throws Exception {
        in(founder, "notes", "echo mistake >/a/file");
        String retained = member.ok("mycelium backup restore notes_a").replaceAll("(?s).*?(notes_a-\\d+-\\d+).*", "$1");
        assertThat(member.ok("mycelium volume export %s a.tar >/dev/null; tar -xOf a.tar ./file".formatted(retained)))
                .isEqualTo("one");
        assertThat(in(founder, "notes", "cat /a/file")).isEqualTo("mistake");
    }

    /// The restored node gets the lost operator's address, where the member looks for it.
    private void a_network_that_lives_is_not_rebuilt(ContainerNetwork network) throws Exception {
        network.host(0).connect(true);
        var rash = new HostShell(network.host(0), temp.resolve("rash"), temp);
        assertThat(rash.refused(RESTORE)).contains("The network is not lost", "node1");
        await().atMost(Duration.ofMinutes(5))
                .until(() -> !Files.exists(rash.home().resolve("state/restoring")));
        assertThat(in(rash, "notes", "cat /a/file")).isEqualTo("mistake");
        network.cutPower(0);
    }

    @Test
    void the_second_backup_of_a_gigabyte_with_ten_megabytes_changed_sends_less_than_thirty() throws Exception {
        try (var network = new ContainerNetwork(temp, 1)) {
            HostShell node = shell(network, 0);
            network.push("busybox");
            deploy(network, "local" + SLEEP + " --volume data:/data");
            deploy(network, "mirrored" + SLEEP + " --volume data:/data:replicated,size=2G");
            List<String> both = List.of("local", "mirrored");
            for (String name : both) {
                in(node, name, "dd if=/dev/urandom of=/data/file bs=1M count=1024 conv=fsync 2>/dev/null");
            }
            node.ok(SCHEDULE);
            node.ok("mycelium backup run");

            for (String name : both) {
                long before = stored(node);
                in(
                        node,
                        name,
                        "dd if=/dev/urandom of=/data/file bs=1M seek=500 count=10 conv=notrunc,fsync 2>/dev/null");
                var backup = new FutureTask<>(() -> node.ok("mycelium backup run"));
                Thread.ofPlatform().start(backup);
                long longest = 0;
                int writes = 0;
                for (; !backup.isDone(); writes++) {
                    long began = System.nanoTime();
                    in(node, name, "date >/data/alive; sync /data/alive");
                    longest = Math.max(longest, System.nanoTime() - began);
                }
                backup.get();
                long sent = stored(node) - before;
                System.out.printf(
                        "%s: %.1f MB sent; %d synced writes meanwhile, the longest %d ms%n",
                        name, sent / 1e6, writes, longest / 1_000_000);
                assertThat(sent).isBetween(10_000_000L, 30_000_000L);
            }
        }
    }

    private static long stored(HostShell node) throws Exception {
        return Long.parseLong(node.ok("du -sb repository | cut -f1"));
    }
}
