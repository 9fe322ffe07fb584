package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows the page on StatefulSets on three hosts, while a client commits rows. The founder never fails.
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("kubernetes")
class StatefulSetPageIT {
    private static final String PAGE = "docs/statefulsets.md";
    private static final String KUBECTL = "kubectl-1.34";
    private static final Duration LONGEST = Duration.ofMinutes(5);

    @TempDir
    Path temp;

    private KubernetesPages reader;
    private NodeProcess founder;

    @Test
    void postgresql_serves_on_another_node_and_misses_no_committed_transaction() throws Exception {
        KubernetesPrograms.path(KUBECTL);
        assumeTrue(
                Files.exists(Path.of("/usr/bin/qemu-storage-daemon")) && Files.exists(Path.of("/usr/bin/psql")),
                "qemu-storage-daemon or psql is missing; scripts/test-needs installs it");
        List<ConsoleBlock> blocks = KubernetesPages.blocks(PAGE);
        assertThat(blocks).hasSize(4);
        try (var network = new ContainerNetwork(temp, 3)) {
            founder = network.nodes.getFirst();
            reader = new KubernetesPages(network, temp.resolve("reader"), KUBECTL);
            KubernetesPages.importImage(network, ContainerNetwork.image("postgres"), "postgres:15");
            reader.save(PAGE, "postgres.yaml");
            reader.connect();
            network.awaitVoters(3);
            reader.follow(blocks.get(0));
            awaitCopies();
            if (pod("spec.nodeName").equals("founder")) {
                founder.send("node", "maintenance", "30").ok();
                founder.send("node", "maintenance", "off").ok();
            }
            String victim = awaitNodeOtherThan("founder");
            int host = Integer.parseInt(victim.replace("node", ""));
            String address = pod("status.podIP");
            try (var load = new PostgresLoad(network.host(0), new InetSocketAddress(address, 5432))) {
                load.awaitCommits(100);
                awaitCopies();
                network.cutPower(host);
                awaitNodeOtherThan(victim);
                assertThat(pod("status.podIP")).isEqualTo(address);
                reader.follow(blocks.get(1));
                load.reconnect();
                load.awaitCommits(20);
                assertThat(load.missing()).isEmpty();

                network.bootAgain(host);
                awaitCopies();
                reader.follow(blocks.get(2));
                awaitGrowth();
                reader.follow(blocks.get(3));
                assertThat(reader.run("kubectl exec postgres-0 -- env PGPASSWORD=change-me"
                                + " psql -h postgres-0.postgres -U postgres -Atc 'select n from answers'"))
                        .isEqualTo("42");
                assertThat(load.missing()).isEmpty();
            }
        }
    }

    private String pod(String field) throws Exception {
        return reader.run("kubectl get pod postgres-0 -o jsonpath='{.%s}'".formatted(field));
    }

    /// @return where the pod is ready
    private String awaitNodeOtherThan(String node) {
        String where = "kubectl get pods -o jsonpath='{..containerStatuses[0].ready} {..nodeName}'";
        return await().atMost(LONGEST)
                .until(() -> reader.run(where), state -> state.startsWith("true ") && !state.endsWith(node))
                .replace("true ", "");
    }

    private void awaitCopies() {
        await().atMost(LONGEST)
                .untilAsserted(() -> assertThat(rows(founder, "volume", "list"))
                        .extracting(row -> row.getString("copy"))
                        .containsExactlyInAnyOrder("current", "in-sync", "in-sync"));
    }

    private void awaitGrowth() {
        String size = "kubectl exec postgres-0 -- df -Pm /var/lib/postgresql/data | awk 'END { print ($2 > 1800) }'";
        await().atMost(LONGEST).until(() -> reader.run(size).equals("1"));
    }
}
