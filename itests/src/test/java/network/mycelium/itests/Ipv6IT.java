package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitAlive;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Hosts with IPv6 only, with both families, and without IPv6.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("p2p")
class Ipv6IT {
    private static final String PID = "network.mycelium.libp2p";
    private static final String BOTH = "listen=/ip4/0.0.0.0/tcp/4001,/ip6/::/tcp/4001";

    @TempDir
    Path temp;

    private static String health(NodeProcess node) throws IOException {
        NodeProcess.Answer answer = node.send("node", "health");
        return answer.out() + answer.err();
    }

    @Test
    void hosts_with_only_ipv6_found_and_join_a_network_with_the_defaults() throws Exception {
        try (var network = new TestNetwork(temp).under(Condition.V6)) {
            List<NodeProcess> all = network.network(2);

            awaitAlive(all.get(1), "founder");
            assertThat(rows(all.get(1), "p2p", "peers").toString()).contains("/ip6/");
        }
    }

    @Test
    void both_families_share_a_port_and_a_listener_that_fails_is_reported() throws Exception {
        assumeTrue(Laboratory.missing().isEmpty(), () -> Laboratory.missing().orElse(""));
        try (var laboratory = new Laboratory(temp, 2);
                var network = new TestNetwork(temp)) {
            Host dual = laboratory.host(0);
            dual.run("ip", "addr", "add", "fd00::7/64", "dev", "eth0", "nodad");
            NodeProcess node = network.node("dual", dual.prefix());

            assertThat(node.send("node", "config", PID, BOTH).ok().out()).doesNotContain("problem");
            assertThat(node.send("p2p", "addresses").ok().out())
                    .contains("/ip4/" + dual.address() + "/tcp/4001", "/ip6/fd00::7/tcp/4001");

            // The host does not have this address, and another listener has its port.
            String absent = "/ip6/fd00::8/tcp/4001";
            String failure = absent + " cannot be listened on";
            assertThat(node.send("node", "config", PID, BOTH + "," + absent).out())
                    .contains("problem: " + PID + "/listen: " + failure);
            assertThat(health(node)).contains(failure);
            String later = "/ip6/fd00::8/tcp/4002";
            assertThat(node.send("node", "config", PID, "listen=" + later).out())
                    .contains(later + " cannot be listened on");
            dual.run("ip", "addr", "add", "fd00::8/64", "dev", "eth0", "nodad");
            node.await("the listener that is tried again")
                    .until(() -> node.send("p2p", "addresses").ok().out().contains(later));
            assertThat(node.send("node", "config", PID, "listen=").ok().out()).doesNotContain("problem");

            Host without = laboratory.host(1);
            without.run("sh", "-ec", "echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6");
            NodeProcess plain = network.node("plain", without.prefix());

            assertThat(plain.send("node", "config", PID).ok().out()).doesNotContain("problem");
            assertThat(plain.send("p2p", "addresses").ok().out())
                    .contains("/ip4/" + without.address())
                    .doesNotContain("/ip6/");
            assertThat(health(plain)).doesNotContain("listened on", "does not listen");
        }
    }
}
