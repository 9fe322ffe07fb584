package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import network.mycelium.distribution.Assembler;
import network.mycelium.distribution.CoreArchive;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node that updated itself to another core goes by the distribution all the same, and one that was killed while
/// another core was on trial tries it again. A core of which nothing works does not stay.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("recovery")
class CoreTrustIT {
    @TempDir
    Path temp;

    private static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target, java.nio.file.StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return to;
    }

    private void offer(NodeProcess node, Path dist, String version) throws Exception {
        Path archive = temp.resolve("core-" + version + ".jar");
        CoreArchive.write(dist, version, Assembler.releaseKey(), archive);
        Path key = temp.resolve("publisher.pem");
        if (!Files.exists(key)) {
            node.send("repo", "keygen", key.toString()).ok();
        }
        Path repository = temp.resolve("repository");
        node.send("repo", "publish", repository.toString(), archive.toString(), "--key", key.toString())
                .ok();
        node.send("repo", "add", repository.toString(), "--unsigned").ok();
    }

    private static String core(NodeProcess node) {
        try {
            return new JSONObject(node.send("node", "status", "--json").ok().out()).getString("core");
        } catch (IOException | RuntimeException | AssertionError e) {
            // It changes from one core to the next.
            return "";
        }
    }

    @Test
    void a_core_whose_bundles_are_all_active_and_offer_nothing_does_not_stay() throws Exception {
        Path dead = copy(Core.dist().resolve("core"), temp.resolve("dead/core"));
        // Without the repository there is neither index nor manager.
        try (Stream<Path> files = Files.walk(dead)) {
            for (Path file : files.filter(one -> one.getFileName().toString().startsWith("repository-0"))
                    .toList()) {
                Files.delete(file);
            }
        }
        Path home = temp.resolve("home");
        Path rejected = home.resolve("state/core-rejected");
        try (var node = NodeProcess.start(home)) {
            String own = await().atMost(SOON).until(() -> core(node), version -> !version.isEmpty());
            offer(node, dead.getParent(), "9.0.0");
            node.send("component", "load", "core@9.0.0");
            // A core on trial has a minute for its services to come up.
            await().atMost(SOON.multipliedBy(3))
                    .until(() -> Files.exists(rejected) || !current(home).isEmpty());
            assertThat(current(home)).isEmpty();
            assertThat(Files.readString(rejected)).startsWith("9.0.0 ").contains("RepositoryIndex", "ComponentManager");
            await().atMost(SOON).until(() -> core(node).equals(own));
        }
    }

    @Test
    void the_distribution_is_verified_beside_the_core_that_a_node_went_on_with() throws Exception {
        Path dist = copy(Core.dist(), temp.resolve("dist"));
        Path home = temp.resolve("home");
        try (var node = NodeProcess.launch(dist, home).awaitReady()) {
            // Loaded beside it; a node that belongs to no network needs nothing of one.
            offer(node, dist, "7.0.0");
            node.send("component", "load", "core@7.0.0").ok();
            await().atMost(SOON).until(() -> current(home).equals("7.0.0"));

            offer(node, dist, "8.0.0");
            node.send("component", "load", "core@8.0.0").ok();
            await().atMost(SOON).until(() -> core(node).equals("8.0.0"));
            // While it is on trial.
            node.kill();
        }
        assertThat(current(home))
                .as("the confirmed core, when the node was killed during a trial")
                .isEqualTo("7.0.0");
        try (var node = NodeProcess.launch(dist, home).awaitReady()) {
            await().atMost(SOON)
                    .until(() -> current(home).equals("8.0.0") && core(node).equals("8.0.0"));
            assertThat(home.resolve("state/core-rejected")).doesNotExist();
            node.terminate();
        }
        for (String part : new String[] {"repository/publisher", "lib/org.apache.felix.framework-7.0.5.jar"}) {
            Path file = dist.resolve(part);
            byte[] good = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(good, good.length + 1));
            try (var node = NodeProcess.launch(dist, home)) {
                await().atMost(SOON)
                        .until(() -> !node.isAlive() || node.output().contains("ready in"));
                assertThat(node.isAlive()).as(part + " was not verified").isFalse();
                assertThat(node.awaitExit()).isEqualTo(65);
                assertThat(node.output()).contains(part, "Install the distribution again");
            }
            Files.write(file, good);
        }
        try (var node = NodeProcess.launch(dist, home).awaitReady()) {
            await().atMost(SOON).until(() -> core(node).equals("8.0.0"));
        }
    }

    private static String current(Path home) throws IOException {
        Path file = home.resolve("state/core-current");
        return Files.exists(file) ? Files.readAllLines(file).getFirst() : "";
    }
}
