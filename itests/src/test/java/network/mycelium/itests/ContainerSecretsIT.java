package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What containers are given beside their image, and who logs in to them, on two real nodes.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ContainerSecretsIT {
    private static final String FIRST = "correct-horse-first";
    private static final String SECOND = "battery-staple-second";

    private static final List<String> DEPLOYED = new ArrayList<>();

    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void freshNetwork() throws Exception {
        for (int i = 0; i < 2; i++) {
            Path config = Files.createDirectories(temp.resolve("node" + i + "/config"));
            // Their files are searched through.
            Files.writeString(config.resolve("network.mycelium.containers.volumes.conf"), "gigabytes = 1\n");
        }
        network = new ContainerNetwork(temp, 2);
        network.push("busybox");
        set(FIRST);
        String[] words = {
            "app",
            "--image",
            "busybox",
            "--replicas",
            "2",
            "--secret",
            "password",
            "--command",
            "sleep",
            "--command",
            "1000000"
        };
        DEPLOYED.add("app");
        network.deploy(words);
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            try {
                // Containers outlive their nodes.
                for (String name : DEPLOYED) {
                    network.undeploy(name);
                }
            } finally {
                network.close();
            }
        }
    }

    private static String in(String name, String script) throws IOException {
        return network.container("exec", name, "--", "sh", "-c", script)
                .ok()
                .out()
                .strip();
    }

    private static void set(String value) throws IOException {
        Path file = Files.writeString(temp.resolve("value"), value);
        network.container("secret", "set", "password", "--file", file.toString())
                .ok();
        Files.delete(file);
    }

    /// In the files of the nodes, in what they tell, and in the words of all processes.
    private static void assertNowhereInClear(String value) throws Exception {
        // By grep, which leaves out the holes of large files; what is mounted is what the container sees.
        Path pattern = Files.writeString(temp.resolve("pattern"), value);
        for (NodeProcess node : network.nodes) {
            Process grep = new ProcessBuilder(
                            "grep", "-rlaF", "--exclude-dir=mounted", "-f", pattern.toString(), node.home.toString())
                    .redirectErrorStream(true)
                    .start();
            assertThat(new String(grep.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                    .noneMatch(line -> line.startsWith(node.home.toString()));
            grep.waitFor();
        }
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            assertThat(processes.map(process -> process.resolve("cmdline")).filter(Files::isReadable))
                    .noneMatch(words -> holds(words, value));
        }
        for (String[] command : new String[][] {
            {"container", "secret", "list", "--json"}, {"network", "audit", "--json"}, {"container", "list", "--json"}
        }) {
            assertThat(network.nodes.getFirst().send(command).out()).doesNotContain(value);
        }
    }

    private static boolean holds(Path file, String value) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(value);
        } catch (IOException e) {
            // A process that went meanwhile has nothing any more.
            return false;
        }
    }

    @Test
    void a_container_reads_its_secrets_and_sees_the_next_version_and_nobody_else_does() throws Exception {
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(in("app", "cat /run/secrets/password")).isEqualTo(FIRST));
        assertNowhereInClear(FIRST);
        set(SECOND);
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(in("app", "cat /run/secrets/password")).isEqualTo(SECOND));
        assertNowhereInClear(SECOND);
    }

    @Test
    void who_has_a_key_logs_in_to_a_container_and_that_is_on_record() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh")), "no SSH client is installed");
        NodeProcess node = network.nodes.getFirst();
        Path key = temp.resolve("key");
        network.host(0).run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString());
        Files.copy(Path.of(key + ".pub"), node.home.resolve("config/authorized_keys"));
        node.send("component", "load", "ssh").ok();
        await().atMost(SOON).until(() -> Files.exists(node.home.resolve("run/ssh-port")));
        assertThat(ssh(key, "app", "cat /etc/hostname; echo $((6 * 7))"))
                .contains("app-")
                .contains("42");
        assertThat(ssh(key, "anybody", "node status")).contains("founder");
        await("the end of the session is on record")
                .atMost(SOON)
                .untilAsserted(() ->
                        assertThat(node.send("network", "audit").ok().out()).contains("login app: ", "exit code 0"));
        node.send("component", "unload", "ssh").ok();
    }

    @Test
    void volumes_are_encrypted_and_paths_of_a_node_take_its_operators_word() throws Exception {
        Path shared = Files.createDirectories(temp.toRealPath().resolve("shared"));
        Files.writeString(shared.resolve("file"), "from the node");
        Path file = Files.writeString(temp.resolve("store.json"), """
                {"name": "store", "image": "busybox", "command": ["sleep", "1000000"],
                 "volumes": [{"source": "data", "target": "/data", "encrypted": true},
                             {"kind": "host", "source": "%s", "target": "/shared", "readOnly": true}]}""".formatted(shared));
        DEPLOYED.add("store");
        network.container("deploy", "--file", file.toString(), "--wait", "0").ok();
        await().atMost(SOON).until(() -> {
            var health = new StringBuilder();
            for (NodeProcess node : network.nodes) {
                health.append(node.send("node", "health").err());
            }
            return health.toString().contains("config/container-paths");
        });
        for (NodeProcess node : network.nodes) {
            Files.writeString(node.home.resolve("config/container-paths"), shared.getParent() + ":ro\n");
        }
        // It is tried again later each time.
        await().atMost(SOON.multipliedBy(3))
                .untilAsserted(() -> assertThat(in("store", "cat /shared/file")).isEqualTo("from the node"));
        // The command itself is on record, so it has the value in two parts.
        assertThat(in("store", "echo to-look-''for >/data/a-file && sync && cat /data/a-file"))
                .isEqualTo("to-look-for");
        assertNowhereInClear("to-look-for");
    }

    @Test
    void an_image_runs_where_its_publisher_is_trusted_once_it_is_signed() throws Exception {
        NodeProcess strict = network.nodes.getLast();
        Path key = temp.resolve("publisher.key");
        String publisher = network.nodes
                .getFirst()
                .send("repo", "keygen", key.toString())
                .ok()
                .out()
                .strip();
        byte[] layer = new TarMaker().file("a", "x").bytes();
        var layout = new LayoutMaker(temp.resolve("theirs"));
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        Path theirs = layout.of(layout.image(architecture, layer, LayoutMaker.digest(layer)));
        network.container("import", ContainerNetwork.image("busybox"), "ours").ok();
        network.container("import", theirs.toString(), "theirs").ok();
        strict.send("node", "config", "network.mycelium.containers", "image.keys=" + publisher)
                .ok();
        try {
            String refused = "may not run here: none of the 1 publishers that this node trusts has signed it";
            for (String image : List.of("ours", "theirs")) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(
                                        strict.send("container", "pull", image).err())
                                .contains(refused));
            }
            network.container("sign", "ours", "--key", key.toString(), "--as", publisher)
                    .ok();
            DEPLOYED.addAll(List.of("signed", "unsigned"));
            network.deploy(
                    "signed", "--image", "ours", "--replicas", "2", "--command", "sleep", "--command", "1000000");
            assertThat(network.containers("signed", 1)).hasSize(1);
            network.container("deploy", "unsigned", "--image", "theirs", "--replicas", "2", "--wait", "0")
                    .ok();
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(strict.send("node", "health").err())
                                    .contains("unsigned is not ready on this node: The image")
                                    .contains(refused));
        } finally {
            strict.send("node", "config", "network.mycelium.containers", "image.keys=")
                    .ok();
        }
    }

    private static String ssh(Path key, String name, String command) throws IOException {
        return network.host(0)
                .run(
                        "ssh",
                        "-i",
                        key.toString(),
                        "-p",
                        "8022",
                        "-o",
                        "StrictHostKeyChecking=no",
                        "-o",
                        "UserKnownHostsFile=/dev/null",
                        name + "@127.0.0.1",
                        command);
    }
}
