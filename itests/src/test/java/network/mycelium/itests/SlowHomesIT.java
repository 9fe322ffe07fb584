package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import network.mycelium.testkit.CommandFailedError;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/real-application.md on three small nodes of an installed distribution behind home uplinks, two of them
/// behind routers, while a large file is replicated. No setting is changed.
@Tag("conditions")
@Timeout(value = 75, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SlowHomesIT {
    private static final String PAGE = "docs/real-application.md";
    private static final int FILE_BYTES = 100_000_000;
    /// The two copies are made in turn, and TCP carries about 1 Mbit/s over two lines with loss.
    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(45);

    private static final int ORDER_SECONDS = 2;

    @TempDir
    Path temp;

    private List<ConsoleBlock> blocks;
    private DocumentedNodes page;

    @Test
    void an_application_is_used_updated_and_rolled_back_while_a_large_file_is_replicated() throws Exception {
        blocks = ConsoleBlock.of(ForeignPeers.checkout().resolve(PAGE));
        var installed = InstalledDistribution.create(temp, temp.resolve("home"));
        try (var network = new TestNetwork(temp).under(Condition.SMALL, Condition.HOME)) {
            downloadLibraries();
            // The first host is the reachable one.
            String founder = temp.relativize(installed.nodeHome()).toString();
            network.host(founder);
            List<NodeProcess> nodes = new ArrayList<>();
            for (String name : List.of(founder, "b", "c")) {
                nodes.add(network.node(name, network.host(name).prefix(), installed.directory()));
            }
            page = new DocumentedNodes(temp, installed.directory(), installed.environment()).slowly();
            follow("Create the network");
            for (NodeProcess node : nodes) {
                node.send("component", "load", "ipfs").ok();
            }
            Path file = Files.write(temp.resolve("video"), TestBundle.noise(FILE_BYTES, 1));
            nodes.get(1).send("ipfs", "add", file.toString()).ok();

            follow("Publish the application");
            follow("Run it");
            try (var orders = new Orders(nodes)) {
                follow("Update a library and extend the API");
                assertUpdated(nodes);
                follow("Roll out a broken version");
                nodes.getFirst().send("network", "rollback", "orders").ok();
                for (NodeProcess node : nodes) {
                    node.await("the rollback").untilAsserted(() -> {
                        assertThat(rows(node, "network", "status"))
                                .filteredOn(row -> row.getString("component").equals("orders"))
                                .hasSize(nodes.size())
                                .allMatch(row -> row.getString("wanted").equals("1.1.0"))
                                .allMatch(row -> row.getString("runs").equals("1.1.0"));
                    });
                }
                nodes.getFirst()
                        .await("all replicas")
                        .atMost(COPY_TIMEOUT)
                        .pollInterval(Duration.ofSeconds(5))
                        .untilAsserted(() -> assertThat(rows(nodes.getFirst(), "ipfs", "replicas"))
                                .extracting(row -> row.getInt("kept"))
                                .containsExactly(nodes.size()));
                assertUpdated(nodes);
                assertThat(orders.failures).isEmpty();
            }
            Path copy = temp.resolve("copy");
            String cid = rows(nodes.getLast(), "ipfs", "replicas").getFirst().getString("cid");
            nodes.getLast().send("ipfs", "get", cid, copy.toString()).ok();
            assertThat(Files.mismatch(file, copy)).isEqualTo(-1);
        }
    }

    /// The lab cannot reach Maven Central, so a node outside fills the local Maven repository.
    private void downloadLibraries() throws Exception {
        List<String> command = new ArrayList<>(List.of("network", "import", "--yes"));
        Pattern.compile("mvn:\\S+")
                .matcher(Files.readString(ForeignPeers.checkout().resolve(PAGE)))
                .results()
                .map(MatchResult::group)
                .forEach(command::add);
        try (NodeProcess node = NodeProcess.launch(Set.of(), List.of(), NodeProcess.dist(), temp.resolve("outside"))
                .awaitReady()) {
            node.send("network", "init", "outside", "--no-recovery").ok();
            node.send(command.toArray(String[]::new)).ok();
        }
    }

    /// Runs a section of the page without its orders, whose IDs depend on those of [Orders].
    private void follow(String heading) throws Exception {
        List<ConsoleBlock> section =
                blocks.stream().filter(block -> block.heading().equals(heading)).toList();
        assertThat(section).as(heading).isNotEmpty();
        for (ConsoleBlock block : section) {
            List<ConsoleBlock.Step> steps = block.steps().stream()
                    .filter(step -> !step.command().contains("report order"))
                    .toList();
            assertThat(page.run(new ConsoleBlock(PAGE, heading, block.line(), "", "", block.exit(), steps)))
                    .isEmpty();
        }
        System.out.printf("%tT %s: done%n", LocalTime.now(ZoneOffset.UTC), heading);
    }

    /// Only version 1.1.0 removes the hyphen.
    private static void assertUpdated(List<NodeProcess> nodes) throws IOException {
        for (NodeProcess node : nodes) {
            assertThat(order(node).ok().out()).contains("Lions Mane");
        }
    }

    private static NodeProcess.Answer order(NodeProcess node) throws IOException {
        return node.send("report", "order", "lions-mane");
    }

    /// Places an order on each node every few seconds.
    private static final class Orders implements AutoCloseable {
        private final Queue<String> failures = new ConcurrentLinkedQueue<>();
        private final ScheduledExecutorService clients;

        Orders(List<NodeProcess> nodes) {
            clients = Executors.newScheduledThreadPool(nodes.size());
            for (NodeProcess node : nodes) {
                var _ = clients.scheduleWithFixedDelay(() -> place(node), 0, ORDER_SECONDS, TimeUnit.SECONDS);
            }
        }

        private void place(NodeProcess node) {
            try {
                order(node).ok();
            } catch (IOException | CommandFailedError e) {
                failures.add("%tT %s: %s".formatted(LocalTime.now(ZoneOffset.UTC), node.home.getFileName(), e));
            }
        }

        @Override
        public void close() {
            clients.close();
        }
    }
}
