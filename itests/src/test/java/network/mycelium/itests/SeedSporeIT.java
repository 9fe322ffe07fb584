package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.provider.seed.SeedServer;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.TwoSites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes find each other by signed documents in files and on a web server.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("network")
class SeedSporeIT {
    @TempDir
    Path temp;

    private static NodeProcess.Answer join(NodeProcess node, String seed) throws Exception {
        return node.send(
                "network",
                "join",
                "--seed-spore",
                seed,
                "--name",
                node.home.getFileName().toString());
    }

    /// Boots it again at another address, where nobody looks for it.
    private NodeProcess moved(TestNetwork network, NodeProcess node, int host) throws Exception {
        node.terminate();
        Path config = node.home.resolve("config/network.mycelium.libp2p.conf");
        Files.writeString(config, "listen = /ip4/127.0.0.%d/tcp/0\n".formatted(host));
        return network.add(NodeProcess.start(node.home));
    }

    private static long heard(NodeProcess node) throws Exception {
        return rows(node, "network", "nodes").stream()
                .filter(one -> one.getBoolean("alive"))
                .count();
    }

    @Test
    void nodes_join_by_a_seed_spore_and_find_each_other_by_it_when_all_addresses_changed() throws Exception {
        try (var network = new TestNetwork(temp);
                var server = new SeedServer()) {
            NodeProcess founder = network.founder();
            Path file = temp.resolve("home.spore");
            founder.send("network", "invite", "--uses", "2", "--seed-spore", file.toString())
                    .ok();
            NodeProcess one = network.node("one");
            join(one, file.toString()).ok();

            String place = server.uri("/home.spore").toString();
            NodeProcess two = network.node("two");
            assertThat(join(two, place).err()).contains("There is no seed spore at " + place);
            server.put("/home.spore", Files.readString(file));
            join(two, place).ok();

            founder.send("component", "load", "spores").ok();
            founder.send("spore", "seed", "add", place).ok();
            await().atMost(SOON)
                    .until(() -> rows(founder, "spore", "seed")
                            .toString()
                            .matches(".*members.*one.*two.*|.*members.*two.*one.*"));

            List<NodeProcess> moved = new ArrayList<>();
            for (NodeProcess node : List.of(founder, one, two)) {
                moved.add(moved(network, node, 11 + moved.size()));
            }
            // Who found nobody in the seed spore looks again after twice as long each time: after 3, 6, 12, 24 …
            // seconds.
            for (NodeProcess node : moved) {
                await().atMost(SOON.multipliedBy(4)).until(() -> heard(node) == 3);
            }
        }
    }

    private NodeProcess boot(TwoSites sites, TestNetwork network, int host) throws Exception {
        return network.add(NodeProcess.startBy(sites.on(host), temp.resolve("host" + host)));
    }

    private static boolean writes(NodeProcess node) {
        try {
            return node.send("spore", "put", "half", node.home.getFileName().toString())
                            .exit()
                    == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int epoch(NodeProcess node) throws IOException {
        return rows(node, "spore", "seed").getFirst().getInt("epoch");
    }

    /// Each half is one node that could go on alone; what both reach is a file.
    @Test
    void of_two_halves_of_a_network_one_goes_on() throws Exception {
        Optional<String> missing = TwoSites.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        try (var sites = new TwoSites(1, 1);
                var network = new TestNetwork(temp)) {
            NodeProcess founder = boot(sites, network, 0);
            network.init(founder);
            NodeProcess other = network.join(founder, boot(sites, network, 1), "other");
            List<NodeProcess> all = List.of(founder, other);
            network.operators(all, "other");
            direct(founder, "spores", "--set", "lost.seconds=3");
            Path place = temp.resolve("home.spore");
            TestNetwork.awaitVoters(founder, 2);
            founder.send("spore", "seed", "add", place.toString(), "--shared").ok();
            await().atMost(SOON)
                    .until(() ->
                            writes(other) && rows(other, "spore", "members").size() == 2);
            await().atMost(SOON).until(() -> Files.exists(place));

            // The network may have gone on by half once before, when a node stood still.
            int before = await().atMost(SOON).until(() -> epoch(other), epoch -> true);

            sites.cut(true);
            NodeProcess winner = await().atMost(SOON)
                    .until(() -> all.stream().filter(SeedSporeIT::writes).findFirst(), Optional::isPresent)
                    .orElseThrow();
            NodeProcess loser = winner == founder ? other : founder;
            assertThat(writes(loser)).isFalse();
            await().atMost(SOON).untilAsserted(() -> assertThat(epoch(loser)).isGreaterThan(before));

            sites.cut(false);
            await().atMost(SOON).until(() -> writes(loser));
        }
    }
}
