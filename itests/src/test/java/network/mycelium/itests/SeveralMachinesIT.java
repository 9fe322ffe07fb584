package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The page for several machines, on hosts with the firewall that it shows.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("network")
class SeveralMachinesIT {
    private static final String OPEN = "    tcp dport 4001 accept comment \"Mycelium\"\n";

    @TempDir
    Path temp;

    private static String firewall() throws IOException {
        Matcher block = Pattern.compile("(?s)```nft\n(table inet filter .*?)```")
                .matcher(Files.readString(ForeignPeers.checkout().resolve("docs/several-machines.md")));
        assertThat(block.find()).isTrue();
        assertThat(block.group(1)).contains(OPEN);
        return block.group(1);
    }

    private NodeProcess boot(TestNetwork network, Host host, String name, String firewall) throws Exception {
        host.run(
                "nft",
                "-f",
                Files.writeString(temp.resolve(name + ".nft"), firewall).toString());
        Path config = Files.createDirectories(temp.resolve(name).resolve("config"));
        Files.writeString(config.resolve("network.mycelium.libp2p.conf"), "listen = /ip4/0.0.0.0/tcp/4001\n");
        return network.node(name, host.prefix());
    }

    @Test
    void a_node_whose_port_is_closed_joins_and_is_told_that_nobody_reaches_it() throws Exception {
        assumeTrue(Laboratory.missing().isEmpty(), () -> Laboratory.missing().orElse(""));
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/nft")), "nft is missing; scripts/test-needs installs it");
        try (var laboratory = new Laboratory(temp, 2);
                var network = new TestNetwork(temp)) {
            Host cellar = laboratory.host(1);
            NodeProcess founder = boot(network, laboratory.host(0), "founder", firewall());
            network.init(founder);
            NodeProcess closed = boot(network, cellar, "cellar", firewall().replace(OPEN, ""));
            network.join(founder, closed, "cellar");
            String check = "p2p check /ip4/%s/tcp/4001";
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(founder.send(
                                            "network",
                                            "on",
                                            "cellar",
                                            check.formatted(laboratory.host(0).address()))
                                    .out())
                            .startsWith("A node answers at /ip4/10.77.0.1/tcp/4001"));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(rows(founder, "p2p", "peers"))
                            .singleElement()
                            .extracting(peer -> peer.getString("direction"))
                            .isEqualTo("in"));
            String[] toCellar = check.formatted(cellar.address()).split(" ");
            assertThat(founder.send(toCellar).err()).contains("does not answer within 5 s: a firewall drops");
            cellar.run("nft", "add rule inet filter input " + OPEN.strip());
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(founder.send(toCellar).ok().out()).contains("A node answers"));
        }
    }
}
