package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.Seeds;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Requests;
import network.mycelium.testkit.hosts.Requests.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes run five services, while one after the other is killed and comes back: more than a tenth of them each minute.
/// Five nodes for a minute, for that is what two processors bear; ten for `-Dchaos.minutes=5`, as with `-Psoak`.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ContainerChaosIT {
    private static final int MINUTES = Seeds.rounds("chaos.minutes", 1);
    private static final int NODES = MINUTES > 1 ? 10 : 5;
    private static final int SERVICES = 5;
    private static final int KILLS = 3 * MINUTES;
    /// Until the node counts as dead, and its replicas and its vote have moved.
    private static final long AWAY = TimeUnit.SECONDS.toNanos(10);

    private static final long BETWEEN = TimeUnit.SECONDS.toNanos(10);

    @TempDir
    Path temp;

    @Test
    void five_services_live_and_nothing_acknowledged_is_lost() throws Exception {
        var random = new Random(Seeds.seed("ContainerChaosIT"));
        try (var network = new ContainerNetwork(temp, NODES, new TestNetwork(temp).withShortTimeouts())) {
            NodeProcess founder = network.nodes.getFirst();
            direct(founder, "spores", "--set", "grace.seconds=4");
            network.push("nginx");
            List<Requests> visitors = new ArrayList<>();
            List<InetSocketAddress> servers = new ArrayList<>();
            for (int i = 0; i < SERVICES; i++) {
                servers.add(network.deploy("web" + i, "--image", "nginx", "--replicas", "2", "--port", "80"));
                visitors.add(new Requests(network.host(0), servers.get(i), "/who", 10, SOON));
            }
            int acknowledged = disturb(network, random);
            for (int i = 0; i < SERVICES; i++) {
                network.awaitAnswer(servers.get(i), "/who");
                visitors.get(i).close();
                List<Outcome> all = visitors.get(i).outcomes();
                long lost = all.stream().filter(Outcome::failed).count();
                System.out.printf("web%d: %d requests, %d without an answer%n", i, all.size(), lost);
                assertThat(lost).as("requests lost by web" + i).isLessThan(all.size() / 20);
            }
            // Nobody may lead at this very moment.
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(rows(founder, "spore", "get", "chaos/", "--prefix", "--limit", "100000"))
                                    .as("writes that were acknowledged")
                                    .hasSize(acknowledged));
        }
    }

    /// Kills one node after the other and boots it again, and writes all the while.
    ///
    /// @return how many writes were acknowledged
    private static int disturb(ContainerNetwork network, Random random) throws Exception {
        int acknowledged = 0;
        for (int kill = 0; kill < KILLS; kill++) {
            // The first is where the visitors are.
            int victim = 1 + random.nextInt(NODES - 1);
            network.nodes.get(victim).kill();
            acknowledged = write(network, acknowledged, AWAY);
            network.bootAgain(victim);
            acknowledged = write(network, acknowledged, BETWEEN);
        }
        return acknowledged;
    }

    /// @param first number of the first write
    /// @return number of the next one
    private static int write(ContainerNetwork network, int first, long nanos) {
        long end = System.nanoTime() + nanos;
        int next = first;
        while (System.nanoTime() < end) {
            int number = next++;
            await().atMost(SOON).until(() -> put(network, number));
        }
        return next;
    }

    private static boolean put(ContainerNetwork network, int number) throws IOException {
        return network.nodes
                        .getFirst()
                        .send("spore", "put", "chaos/" + number, "value" + number)
                        .exit()
                == 0;
    }
}
