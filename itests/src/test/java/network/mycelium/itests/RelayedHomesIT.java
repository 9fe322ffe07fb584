package network.mycelium.itests;

import static network.mycelium.itests.HomeNetwork.soon;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.RouterLab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two homes behind symmetric NATs, which reach each other only through the public node `oak`. Nobody loads or
/// configures the component `nat`.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("reach")
@Tag("smoke")
class RelayedHomesIT {
    private static final List<String> HOMES = List.of("ash", "elm");

    @TempDir
    static Path temp;

    private static HomeNetwork homes;

    @BeforeAll
    static void boot() throws Exception {
        Optional<String> missing = RouterLab.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        homes = new HomeNetwork(temp);
        homes.boot(Map.of(
                "oak", homes.lab.publicHost(),
                "ash", homes.lab.router(Nat.SYMMETRIC).host(),
                "elm", homes.lab.router(Nat.SYMMETRIC).host()));
        homes.init("oak");
        for (String home : HOMES) {
            homes.join("oak", home, "--labels", "site=home");
        }
        HOMES.forEach(home -> homes.awaitRelays(home, 1));
        homes.awaitReach("ash", "elm", "relayed");
    }

    @AfterAll
    static void close() throws Exception {
        if (homes != null) {
            homes.close();
        }
    }

    @Test
    @Order(1)
    void a_directory_of_one_home_is_read_in_the_other_through_the_relay() throws Exception {
        TestNetwork.direct(homes.node("oak"), "ipfs", "--labels", "site=home");
        HOMES.forEach(home -> TestNetwork.awaitActive(homes.node(home), "ipfs"));
        long before = homes.status("oak").getLong("relayed bytes");

        int size = IpfsIT.addAndReadElsewhere(homes.node("ash"), homes.node("elm"), temp);

        soon("the relay's count")
                .untilAsserted(() ->
                        assertThat(homes.status("oak").getLong("relayed bytes")).isGreaterThan(before + size));
        assertThat(homes.relayBetween("elm", "ash")).isEqualTo("oak");
    }

    @Test
    @Order(2)
    void the_relay_refuses_a_revoked_member() throws Exception {
        NodeProcess revoked = homes.node("elm");
        String circuit = "/ip4/%s/tcp/%s/p2p/%s/p2p-circuit/p2p/%s"
                .formatted(
                        homes.host("oak").address(),
                        TestNetwork.address(homes.node("oak")).split("/", -1)[4],
                        homes.peer("oak"),
                        homes.peer("ash"));
        revoked.send("p2p", "connect", circuit).ok();

        homes.node("oak").send("network", "revoke", "elm").ok();

        soon("no connection of the revoked node")
                .untilAsserted(() -> assertThat(rows(revoked, "p2p", "peers")).isEmpty());
        assertThat(revoked.send("p2p", "connect", circuit).err()).contains("revoked");
    }
}
