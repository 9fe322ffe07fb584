package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Pods, probes and runtime settings on one node.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class PodsIT {
    private static final String PAGE = "docs/pods.md";

    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void node() throws Exception {
        network = new ContainerNetwork(temp, 1);
        network.push("busybox");
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static String exec(String container, String script) throws IOException {
        return network.container("exec", container, "--", "sh", "-c", script)
                .ok()
                .out()
                .strip();
    }

    private static void awaitServices(String name, String text) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                network.container("services", name).ok().out())
                        .contains(text));
    }

    private static void deploy(String document, String wait) throws IOException {
        Path file = Files.writeString(Files.createTempFile(temp, "pod", ".json"), document);
        network.deploy("--file", file.toString(), "--wait", wait);
    }

    @Test
    void the_pod_of_the_manual_runs_and_is_adopted_after_a_crash_of_its_node() throws Exception {
        String page = Files.readString(ForeignPeers.checkout().resolve(PAGE));
        Files.writeString(temp.resolve("site.yaml"), page.split("```(yaml\n)?", -1)[1]);
        var pages = new DocumentedNodes(temp);
        Files.createSymbolicLink(
                Files.createDirectories(temp.resolve("home/.mycelium")).resolve("node"), temp.resolve("node0"));
        for (ConsoleBlock block : ConsoleBlock.of(PAGE, page.lines().toList())) {
            assertThat(pages.run(block)).isEmpty();
        }
        assertThat(network.container("logs", "site+other").err()).contains("site+other");

        List<String> names = List.of("site", "site+tools");
        for (String name : names) {
            exec(name, "touch /dev/shm/same-run");
        }
        network.nodes.getFirst().kill();
        network.bootAgain(0);
        await().atMost(SOON)
                .until(() -> network.container("inspect", "site+tools").exit() == 0
                        && !network.holders("site").isEmpty());
        for (String name : names) {
            assertThat(exec(name, "ls /dev/shm")).isEqualTo("same-run");
        }
        assertThat(network.container("logs", "site+render").ok().out().strip()).isEqualTo("rendered");

        network.undeploy("site");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(network.nodes.getFirst(), "container", "list"))
                        .isEmpty());
    }

    @Test
    void a_failing_init_container_is_named_and_its_log_is_reached() throws Exception {
        deploy("""
                {"name": "stuck", "image": "busybox", "initContainers":
                 [{"name": "migrate", "image": "busybox", "command": ["sh", "-c", "echo no database; exit 3"]}]}""", "0");
        awaitServices("stuck", "init container migrate: it exited with code 3");
        assertThat(network.container("logs", "stuck+migrate").ok().out()).contains("no database");
        network.undeploy("stuck");
    }

    @Test
    void runtime_settings_apply_and_failed_readiness_never_restarts() throws Exception {
        deploy("""
                {"name": "tuned", "image": "busybox", "command": ["httpd", "-f"], "ports": [80],
                 "hostname": "www.example.org", "extraHosts": {"db": "10.0.0.5"},
                 "resources": {"memoryMiB": "unlimited"}, "security": {"userNamespace": true},
                 "probes": {"readiness": {"command": ["test", "!", "-e", "/dev/shm/busy"], "failures": 1}}}""", "90");
        assertThat(exec("tuned", "echo '10.0.0.6 cache' >>/etc/hosts; hostname; grep -c '^10.0.0.[56] ' /etc/hosts"))
                .isEqualTo("www.example.org\n2");

        exec("tuned", "touch /dev/shm/busy");
        awaitServices("tuned", "the readiness probe failed: `test ! -e /dev/shm/busy` exited with code 1");
        await().atMost(SOON).until(() -> network.holders("tuned").isEmpty());
        // A restart would have emptied /dev/shm.
        exec("tuned", "rm /dev/shm/busy");
        await().atMost(SOON).until(() -> !network.holders("tuned").isEmpty());
        network.undeploy("tuned");
    }
}
