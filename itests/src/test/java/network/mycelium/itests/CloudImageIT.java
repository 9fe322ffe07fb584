package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// VMs from plain disk files, on one node.
@Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("vm")
class CloudImageIT {
    /// Debian boots under emulation, perhaps on a busy host.
    private static final Duration BOOT = Duration.ofMinutes(12);

    @TempDir
    static Path temp;

    private static Instant begun;
    private static ContainerNetwork network;
    private static NodeProcess node;

    @BeforeAll
    static void deployable() throws Exception {
        begun = Instant.now();
        network = new ContainerNetwork(temp, 1);
        node = network.nodes.getFirst();
        node.send("component", "load", "containers").ok();
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    private static String script(String name) throws Exception {
        return run(ForeignPeers.checkout().resolve("scripts").resolve(name).toString());
    }

    private static JSONObject row(String vm) throws IOException {
        return rows(node, "vm", "list").stream()
                .filter(row -> row.getString("machine").equals(vm))
                .findFirst()
                .orElseThrow();
    }

    private static void type(String line, String answer) throws IOException {
        new MachineConsole(node, temp).type("small", line, answer);
    }

    @Test
    void a_disk_that_does_not_boot_is_not_running_and_one_with_a_backing_file_is_refused() throws Exception {
        String empty = Files.write(temp.resolve("empty.raw"), new byte[1 << 20]).toString();
        String overlay = temp.resolve("overlay.qcow2").toString();
        run("qemu-img", "create", "-f", "qcow2", "-b", empty, "-F", "raw", overlay);
        assertThat(network.container("deploy", "--vm", overlay).err()).contains("overlay.qcow2", "backing file");

        network.deploy("--vm", empty, "--memory", "32", "--wait", "0");
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(row("empty").getString("status")).contains("has not booted"));
        assertThat(network.container("services").ok().out()).contains("0/1");

        network.deploy("empty", "--no-boot-check");
        assertThat(row("empty").getString("status")).isEqualTo("running");
        network.undeploy("empty");
    }

    @Test
    void uefi_variables_are_stored_with_the_disk_and_restored_with_it() throws Exception {
        String blank = Files.write(temp.resolve("blank.raw"), new byte[1 << 20]).toString();
        network.deploy("blank", "--vm", blank, "--memory", "128", "--firmware", "uefi", "--no-boot-check");
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(network.container("logs", "blank").out()).contains("BdsDxe"));
        node.send("vm", "snapshot", "blank", "one").ok();
        node.send("vm", "restore", "blank", "one").ok();

        try (Stream<Path> files = Files.walk(node.home.resolve("state/containers/machines"))) {
            assertThat(files.filter(file ->
                            file.endsWith("_uefi/written") && file.toString().contains("/blank-")))
                    .as("the former disk, the snapshot and the current disk")
                    .hasSize(3)
                    .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .contains(String.join("\0", "BootOrder".split(""))));
        }
        network.undeploy("blank");
    }

    @Test
    void a_vm_keeps_its_data_disk_through_a_restore_a_stop_and_a_reboot() throws Exception {
        String file = script("guest") + "/disk.raw";
        network.deploy("small", "--vm", file, "--memory", "96", "--data-disk", "data:1G");
        assertThat(row("small").getString("cpu")).startsWith("x86-64-v");
        assertThat(row("small").getString("hypervisor")).endsWith("/pc-i440fx-7.2");
        String write = "M=%s; echo $M | dd of=/dev/vdc conv=sync,fsync && echo $M-$(cat /sys/block/vdc/serial)";
        String read = "echo 3 >/proc/sys/vm/drop_caches; echo \"[$(head -c 3 /dev/vdc)/$M]\"";

        type(write.formatted("one"), "one-data");
        node.send("vm", "snapshot", "small", "one").ok();
        type(write.formatted("two"), "two-data");
        node.send("vm", "restore", "small", "one").ok();
        type(read, "[one/one]");

        assertThat(node.send("vm", "stop", "small").ok().out()).contains("small is stopped.");
        assertThat(new Qemus(begun, "small").running()).isEmpty();
        assertThat(row("small").getString("status")).isEqualTo("stopped");
        assertThat(node.send("vm", "reboot", "small").err()).contains("vm start small");
        node.send("vm", "start", "small").ok();
        type(read, "[one/]");

        type(write.formatted("six"), "six-data");
        node.send("vm", "reboot", "small").ok();
        type(read, "[six/]");

        Path exported = temp.resolve("data.raw");
        node.send("vm", "export", "small", exported.toString(), "--data-disk", "data")
                .ok();
        assertThat(exported).hasSize(1L << 30);
        assertThat(run("head", "-c", "3", exported.toString())).isEqualTo("six");

        type("blkdiscard /dev/vdc && echo \"[$(head -c 3 /dev/vdc | tr '\\0' z)]\"", "[zzz]");

        List<ProcessHandle> before = new Qemus(begun, "small").running();
        network.deploy("small", "--vm", file);
        assertThat(new Qemus(begun, "small").running())
                .as("the same file is no change")
                .isEqualTo(before);
        network.undeploy("small");
    }

    /// Each takes minutes under emulation. `-Dfirmware=bios` chooses the other one.
    @Test
    void debian_boots_with_cloud_init_and_ssh_and_corrects_its_clock() throws Exception {
        String firmware = System.getProperty("firmware", "uefi");
        String key = temp.resolve("key").toString();
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key);
        // Generating an RSA host key would take long.
        Path userData = Files.writeString(temp.resolve("user-data"), "#cloud-config\nssh_genkeytypes: [ed25519]\n");
        String address = network.deploy(
                        "debian",
                        "--vm",
                        script("cloud-image"),
                        "--firmware",
                        firmware,
                        "--ssh-key",
                        key + ".pub",
                        "--user-data",
                        userData.toString(),
                        "--wait",
                        "0")
                .getHostString();
        await().atMost(BOOT)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() ->
                        assertThat(network.container("logs", "debian").out()).contains("debian login:"));
        // The login prompt does not wait for sshd.
        await().atMost(BOOT)
                .pollInterval(Duration.ofSeconds(5))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> network.host(0).call(() -> {
                    try (var socket = new Socket(address, 22)) {
                        return socket.getInputStream().read() == 'S';
                    }
                }));

        assertThat(ssh(key, address, "hostname; [ -d /sys/firmware/efi ] && echo uefi || echo bios"))
                .containsSubsequence("debian", firmware);
        assertThat(row("debian").getString("status")).isEqualTo("running");

        // The guest's clock goes back to the time of the snapshot.
        node.send("vm", "snapshot", "debian", "booted").ok();
        node.send("vm", "restore", "debian", "booted").ok();
        await().atMost(SOON).untilAsserted(() -> {
            long guest = Long.parseLong(ssh(key, address, "date +%s").strip());
            assertThat(guest).isGreaterThanOrEqualTo(Instant.now().getEpochSecond() - 4);
        });
        network.undeploy("debian");
    }

    private static String ssh(String key, String address, String command) throws Exception {
        return network.host(0)
                .run(
                        "ssh",
                        "-o",
                        "LogLevel=ERROR",
                        "-F",
                        "/dev/null",
                        "-i",
                        key,
                        "-o",
                        "BatchMode=yes",
                        "-o",
                        "StrictHostKeyChecking=no",
                        "-o",
                        "UserKnownHostsFile=/dev/null",
                        "debian@" + address,
                        command);
    }
}
