package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Workloads on small nodes with slow disks and uplinks, with the shipped timeouts. Each command runs once.
@Timeout(value = 1, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("conditions")
class SlowWorkloadsIT {
    private static final int NODES = 3;
    private static final int SYNCS = 100;
    /// Records each of its starts, and counts its synced writes.
    private static final String WRITER = """
            echo start >>/data/starts; echo 0 >/data/count; httpd -p 80 -h /data
            n=0
            while dd if=/dev/urandom of=/data/file bs=64k count=1 conv=fsync 2>/dev/null; do
              n=$((n + 1)); echo $n >/data/next; mv /data/next /data/count; sleep 1
            done""";

    @TempDir
    Path temp;

    private TestNetwork slowNetwork() {
        return new TestNetwork(temp).under(Condition.SMALL, Condition.CARD, Condition.HOME);
    }

    private static List<String> copies(NodeProcess node) throws IOException {
        return rows(node, "volume", "list").stream()
                .map(row -> row.getString("copy"))
                .toList();
    }

    @Test
    void a_service_on_a_replicated_volume_loses_no_copy_and_no_request() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/qemu-storage-daemon")),
                "qemu-storage-daemon is missing; scripts/test-needs installs it");
        try (var network = new ContainerNetwork(temp, NODES, slowNetwork())) {
            NodeProcess founder = network.nodes.getFirst();
            TestNetwork.direct(founder, "spores");
            network.push("busybox");
            network.awaitVoters(NODES);
            InetSocketAddress server = network.deploy(
                    "db",
                    "--image",
                    "busybox",
                    "--port",
                    "80",
                    "--volume",
                    "data:/data:replicated,size=1G",
                    "--command",
                    "sh",
                    "--command",
                    "-c",
                    "--command",
                    WRITER);
            founder.await("three copies")
                    .untilAsserted(() ->
                            assertThat(copies(founder)).containsExactlyInAnyOrder("current", "in-sync", "in-sync"));
            int client = (network.holders("db").getFirst() + 1) % NODES;
            NodeProcess proxy = network.nodes.get(client);
            proxy.await("the replica")
                    .until(() -> rows(proxy, "container", "services", "db").stream()
                            .anyMatch(replica -> replica.getString("serving").equals("yes")));

            int first = Integer.parseInt(network.ask(client, server, "/count"));
            founder.await("%d synced writes".formatted(SYNCS))
                    .until(() -> count(network, client, server) >= first + SYNCS);

            assertThat(network.ask(client, server, "/starts")).isEqualTo("start");
            for (NodeProcess node : network.nodes) {
                assertThat(node.send("node", "log", "--level", "WARNING").ok().out())
                        .doesNotContain("is in sync on");
            }
        }
    }

    /// A request that fails ends the wait for the count.
    private static int count(ContainerNetwork network, int client, InetSocketAddress server) {
        try {
            return Integer.parseInt(network.ask(client, server, "/count"));
        } catch (IOException e) {
            throw new AssertionError("A request through the service proxy failed", e);
        }
    }

    @Test
    void a_job_runs_on_another_member_at_the_first_try() throws Exception {
        try (var network = slowNetwork()) {
            List<NodeProcess> all = network.nodes("founder", "oak");
            NodeProcess founder = all.getFirst();
            network.init(founder);
            NodeProcess oak = network.join(founder, all.get(1), "oak");
            TestNetwork.direct(founder, "market");
            TestNetwork.direct(founder, "jobs");
            for (NodeProcess node : all) {
                TestNetwork.awaitActive(node, "market");
                TestNetwork.awaitActive(node, "jobs");
            }
            oak.send("market", "share", "--cpus", "0.1", "--memory", "256").ok();
            founder.send("node", "config", "network.mycelium.jobs", "run.locally=false")
                    .ok();
            String module = temp.resolve("count.wasm").toString();
            founder.send("component", "load", "wasm").ok();
            founder.send("wasm", "sample", module, "--yes").ok();
            Path book = Files.writeString(temp.resolve("book"), "one two three\n");
            founder.await("the runner")
                    .until(() -> rows(founder, "job", "runners").stream()
                            .anyMatch(row -> row.getBoolean("available")
                                    && row.toString().contains("oak")));

            NodeProcess.Answer run = founder.send(
                            "job",
                            "run",
                            module,
                            "--cpus",
                            "0.1",
                            "--memory",
                            "64",
                            "--input",
                            book.toString(),
                            "--",
                            "/in/book")
                    .ok();

            assertThat(run.out()).isEqualTo("3 words\n");
            assertThat(run.err()).contains("runs on oak.").doesNotContain("again", "failed", "ended");
        }
    }
}
