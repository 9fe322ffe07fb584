package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Http;
import network.mycelium.testkit.hosts.Requests;
import network.mycelium.testkit.hosts.Requests.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows the page on Compose files on three nodes, with a client on a host that runs no node.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ComposePageIT {
    private static final String PAGE = "docs/compose.md";
    private static final int NODES = 3;
    private static final int PORT = 8080;

    @TempDir
    Path temp;

    @Test
    void three_tiers_lose_a_stateless_node_and_are_updated_without_a_failed_request() throws Exception {
        String page = Files.readString(ForeignPeers.checkout().resolve(PAGE));
        Files.writeString(
                temp.resolve("compose.yaml"), page.split("```yaml\n", 2)[1].split("```", 2)[0]);
        Files.writeString(
                temp.resolve("nginx.conf"), page.split("```nginx\n", 2)[1].split("```", 2)[0]);
        List<ConsoleBlock> blocks = ConsoleBlock.of(PAGE, page.lines().toList());
        assertThat(blocks).hasSize(4).allMatch(ConsoleBlock::isRun);

        try (var network = new ContainerNetwork(temp, NODES)) {
            network.push("nginx");
            new ShopImages(temp.resolve("images")).pushTo(network.host(0));
            var pages = new DocumentedNodes(temp);
            Files.createSymbolicLink(
                    Files.createDirectories(temp.resolve("home/.mycelium")).resolve("node"), temp.resolve("node0"));
            Host laptop = network.laboratory.add();

            assertThat(pages.run(blocks.getFirst())).isEmpty();
            for (Host node : network.laboratory.hosts().subList(0, NODES)) {
                awaitPublished(laptop, node);
                assertThat(curl(blocks.get(1), laptop, node)).isEmpty();
            }

            int lost = network.holders("db.shop").contains(2) ? 1 : 2;
            assertThat(network.holders("app.shop")).contains(lost);
            // A request that is on the node at this moment fails. The first of these precede the detection.
            network.cutPower(lost);
            try (var first = requests(laptop, network.host(0));
                    var second = requests(laptop, network.host(NODES - lost))) {
                for (String service : List.of("app.shop", "proxy.shop")) {
                    await().atMost(SOON.multipliedBy(2))
                            .untilAsserted(() -> assertThat(network.holders(service))
                                    .hasSize(3)
                                    .doesNotContain(lost));
                }
                assertThat(pages.run(blocks.get(2))).isEmpty();

                for (Requests client : List.of(first, second)) {
                    await().atMost(SOON)
                            .until(() -> client.outcomes().getLast().body().startsWith("shop 2"));
                    client.close();
                    assertThat(client.outcomes()).filteredOn(Outcome::failed).isEmpty();
                    // A database that had lost its volume would count from 1 again.
                    assertThat(client.outcomes())
                            .extracting(one -> one.body().replaceFirst("shop \\d, ", ""))
                            .allMatch(visit -> visit.matches("visit \\d+"))
                            .doesNotHaveDuplicates();
                }
            }

            assertThat(pages.run(blocks.get(3))).isEmpty();
            List.of("proxy", "app", "db").forEach(network::awaitGone);
        }
    }

    private static Requests requests(Host client, Host node) {
        return new Requests(client, new InetSocketAddress(node.address(), PORT), "/", 2, Duration.ofSeconds(30));
    }

    /// `deploy` returns when its own node knows that the replicas are ready.
    private static void awaitPublished(Host client, Host node) {
        var server = new InetSocketAddress(node.address(), PORT);
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> client.call(() -> Http.get(server, "/ready", Duration.ofSeconds(10)))
                        .contains("ready"));
    }

    private static List<String> curl(ConsoleBlock block, Host client, Host node) throws Exception {
        return new PageReader().follow(block, (command, output) -> {
            output.addAll(client.run("env", "no_proxy=*", "sh", "-c", command.replace("oak", node.address()))
                    .lines()
                    .toList());
            return 0;
        });
    }
}
