package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.distribution.Assembler;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes replace their launcher and their Java through the network, and go back by themselves.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("recovery")
class DistributionUpdateIT {
    private static final String PID = "network.mycelium.updater";

    @TempDir
    Path temp;

    private TestNetwork network() {
        return new TestNetwork(temp)
                .set(PID, "trial.seconds = 2")
                .set("network.mycelium.component", "linger.millis = 0");
    }

    private static String installed() throws IOException {
        return Files.readString(Core.dist().resolve("core/00-core/version")).strip();
    }

    private void publish(NodeProcess node, Path archive) throws IOException {
        String to = temp.resolve("bundles").toString();
        List<String> command = new ArrayList<>(List.of("network", "import"));
        TestNetwork.rows(node, "distribution", "pack", archive.toString(), "--to", to)
                .forEach(row -> command.add(row.getString("file")));
        node.send(command.toArray(String[]::new)).ok();
    }

    /// Empty while the node restarts.
    private static JSONObject status(NodeProcess node) {
        try {
            return new JSONObject(
                    node.send("distribution", "status", "--json").ok().out());
        } catch (IOException | AssertionError e) {
            return new JSONObject();
        }
    }

    /// @param expected version, slot and state
    private static JSONObject awaitStatus(NodeProcess node, String expected) {
        return await().atMost(SOON.multipliedBy(2))
                .until(
                        () -> status(node),
                        status -> expected.equals(String.join(
                                " ",
                                status.optString("version"),
                                status.optString("slot"),
                                status.optString("state"))));
    }

    private static ProcessHandle java(NodeProcess node) throws IOException {
        return ProcessHandle.of(Long.parseLong(Files.readString(node.home.resolve("run/lock"))))
                .orElseThrow();
    }

    /// Kills the process that was started. If that is the supervising script, Java ends with it.
    private static void cutPower(NodeProcess node) throws IOException, InterruptedException {
        // Otherwise the script could start a child that is not in the list.
        node.freeze();
        List<ProcessHandle> children = node.processes();
        node.kill();
        await().until(() ->
                children.stream().allMatch(child -> child.info().command().isEmpty()));
        // A process loses its command before its last thread has closed its files.
        try (var lock = FileChannel.open(node.home.resolve("run/lock"), StandardOpenOption.WRITE)) {
            await().pollInSameThread().until(() -> lock.tryLock() != null);
        }
    }

    private static void awaitFile(NodeProcess node, String name) {
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> Files.exists(node.home.resolve("distributions").resolve(name)));
    }

    @Test
    void a_rollout_replaces_java_stops_at_a_version_that_does_not_boot_and_is_rolled_back() throws Exception {
        var archives = new TestArchives(temp);
        try (var network = network()) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            direct(founder, "updater");
            TestNetwork.awaitActive(founder, "updater");
            publish(founder, archives.withRuntime("7.0.0"));
            direct(founder, "distribution@" + installed());
            founder.send("network", "undirect", "updater").ok();
            all.forEach(node -> BuiltComponents.awaitActive(
                    node, "distribution", status(founder).getString("version")));
            await().until(() -> TestNetwork.rows(founder, "network", "status").stream()
                            .filter(row ->
                                    row.optString("runs").equals(status(founder).getString("version")))
                            .count()
                    == 2);

            direct(founder, "distribution@7.0.0", "--from", installed(), "--canaries", "1", "--window", "1");
            for (NodeProcess node : all) {
                awaitStatus(node, "7.0.0 a current");
                assertThat(node.isAlive()).as("the process that was started").isTrue();
                assertThat(java(node).info().command())
                        .contains(node.home.toRealPath() + "/distributions/a/runtime/bin/java");
                assertThat(node.send("node", "metrics").out())
                        .containsPattern("mycelium_distribution_info.*version=\"7.0.0\"");
            }
            for (NodeProcess node : all) {
                assertThat(node.output().split("ready in")).as("one restart").hasSize(3);
            }

            publish(founder, archives.portable("8.0.0", "node.api"));
            direct(founder, "distribution@8.0.0", "--from", "7.0.0", "--canaries", "1", "--window", "1");
            await().atMost(SOON.multipliedBy(2))
                    .until(() -> all.stream()
                            .anyMatch(node -> status(node).optString("failure").contains("8.0.0")));
            all.forEach(node -> awaitStatus(node, "7.0.0 a current"));
            await().untilAsserted(() -> assertThat(
                            founder.send("network", "status", "--json").ok().out())
                    .contains("it ended twice during its trial"));
            assertThat(all)
                    .filteredOn(node -> Files.exists(node.home.resolve("distributions/b")))
                    .hasSize(1);

            direct(founder, "distribution@" + installed());
            for (NodeProcess node : all) {
                awaitStatus(node, installed() + " installed current");
            }

            network.publish(founder, BuiltComponents.withVersion("updater", "0.1.1", temp));
            founder.send("network", "undirect", "distribution").ok();
            direct(founder, "updater@0.1.1");
            all.forEach(node -> BuiltComponents.awaitActive(node, "updater", "0.1.1"));
            for (NodeProcess node : all) {
                assertThat(node.terminate()).isEqualTo(143);
            }
            List<NodeProcess> again = network.nodes("founder", "node1");
            again.forEach(node -> BuiltComponents.awaitActive(node, "updater", "0.1.1"));
            again.getFirst().send("network", "undirect", "updater").ok();
            again.forEach(node -> JvmContent.awaitGone(node, "updater"));
        }
    }

    @Test
    void a_node_survives_kills_and_a_damaged_slot() throws Exception {
        try (var network = network()) {
            NodeProcess node = network.founder();
            String name = node.home.getFileName().toString();
            node.send("component", "load", "updater").ok();
            publish(node, new TestArchives(temp).portable("7.0.0"));
            direct(node, "distribution@7.0.0");

            for (String step : List.of("incoming/core", "trial.1")) {
                awaitFile(node, step);
                cutPower(node);
                node = network.node(name);
            }
            awaitStatus(node, "7.0.0 a current");
            cutPower(node);
            node = network.node(name);
            awaitStatus(node, "7.0.0 a current");
            assertThat(java(node).pid()).as("no script stays after a trial").isEqualTo(node.pid());

            cutPower(node);
            Files.writeString(node.home.resolve("distributions/a/core/00-core/build"), "damaged");
            node = network.node(name);
            awaitStatus(node, "7.0.0 a current");
            assertThat(node.home.resolve("distributions/a/core/00-core/build"))
                    .hasSameTextualContentAs(Core.dist().resolve("core/00-core/build"));
            assertThat(node.terminate()).isEqualTo(143);
        }
    }

    @Test
    void a_node_refuses_foreign_archives_and_leaves_an_unhealthy_version() throws Exception {
        var archives = new TestArchives(temp);
        try (var network = network().set(PID, "start.timeout.seconds = 20")) {
            NodeProcess node = network.founder();
            node.send("component", "load", "updater").ok();
            Path key = temp.resolve("other.key");
            node.send("repo", "keygen", key.toString()).ok();
            NodeProcess.Answer forged = node.send(
                    "distribution",
                    "pack",
                    archives.empty("5.0.0", "linux-m68k", key).toString(),
                    "--to",
                    temp + "/no");
            assertThat(forged.err()).contains("is not signed by the release key", "Nothing was written");

            publish(node, archives.empty("6.0.0", "linux-m68k", Assembler.releaseKey()));
            direct(node, "distribution@6.0.0");
            assertThat(awaitStatus(node, installed() + " installed failed").getString("detail"))
                    .contains("only for linux-m68k");
            assertThat(node.send("node", "health").err()).contains("distribution 6.0.0 is rejected");

            publish(node, archives.portable("7.0.0", "identity-"));
            direct(node, "distribution@7.0.0");
            await().atMost(SOON.multipliedBy(2))
                    .until(() -> status(node).optString("failure").startsWith("7.0.0"));
            assertThat(awaitStatus(node, installed() + " installed failed").getString("detail"))
                    .contains("it was not healthy within 22 seconds");
            assertThat(node.terminate()).isEqualTo(143);
        }
    }

    @Test
    void containers_keep_running_and_singletons_restart() throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        try (var hosts = new ContainerNetwork(temp, 1, network())) {
            NodeProcess node = hosts.nodes.getFirst();
            hosts.push("nginx");
            InetSocketAddress web = hosts.deploy("web", "--image", "nginx", "--port", "80");
            hosts.awaitAnswer(web, "/");
            List<ProcessHandle> servers = nginx(node).toList();
            direct(node, "spores");
            InetSocketAddress single = hosts.deploy("single", "--image", "nginx", "--once", "--port", "80");
            hosts.awaitAnswer(single, "/");
            List<ProcessHandle> fenced =
                    nginx(node).filter(process -> !servers.contains(process)).toList();
            node.send("component", "load", "updater").ok();
            publish(node, new TestArchives(temp).portable("7.0.0"));

            direct(node, "distribution@7.0.0");
            awaitStatus(node, "7.0.0 a current");

            hosts.awaitAnswer(web, "/");
            assertThat(servers)
                    .isNotEmpty()
                    .allMatch(server -> server.info().command().isPresent());
            assertThat(fenced)
                    .isNotEmpty()
                    .noneMatch(server -> server.info().command().isPresent());
            hosts.awaitAnswer(single, "/");
            hosts.undeploy("single");
            hosts.undeploy("web");
        }
    }

    private static Stream<ProcessHandle> nginx(NodeProcess node) {
        return node.processes().stream()
                .filter(process -> process.info().command().orElse("").endsWith("nginx"));
    }
}
