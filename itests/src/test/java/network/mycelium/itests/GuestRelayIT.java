package network.mycelium.itests;

import static network.mycelium.itests.HomeNetwork.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.RouterLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two homes behind symmetric NATs, whose only relay is a guest. Nobody loads the component `nat`.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("reach")
class GuestRelayIT {
    private static final List<String> HOMES = List.of("ash", "elm");

    @TempDir
    Path temp;

    @Test
    void a_guest_relays_content_between_two_homes() throws Exception {
        assumeTrue(RouterLab.missing().isEmpty(), () -> RouterLab.missing().orElse(""));
        try (var homes = new HomeNetwork(temp)) {
            homes.boot(Map.of(
                    "oak", homes.lab.publicHost(),
                    "guest", homes.lab.publicHost(),
                    "ash", homes.lab.router(Nat.SYMMETRIC).host(),
                    "elm", homes.lab.router(Nat.SYMMETRIC).host()));
            homes.node("oak")
                    .send("node", "config", "network.mycelium.libp2p.nat", "relay=never")
                    .ok();
            homes.init("oak");
            homes.join("oak", "guest", "--guest");
            for (String home : HOMES) {
                homes.join("oak", home, "--labels", "site=home");
            }
            homes.awaitReach("ash", "elm", "relayed");
            TestNetwork.direct(homes.node("oak"), "ipfs", "--labels", "site=home");
            HOMES.forEach(home -> TestNetwork.awaitActive(homes.node(home), "ipfs"));

            int size = IpfsIT.addAndReadElsewhere(homes.node("ash"), homes.node("elm"), temp);

            assertThat(homes.relayBetween("elm", "ash")).isEqualTo("guest");
            soon("the relay's count").until(() -> homes.status("guest").getLong("relayed bytes") > size);
        }
    }
}
