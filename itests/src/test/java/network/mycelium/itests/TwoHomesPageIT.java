package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.RouterLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/two-homes.md on a public host and two homes whose routers allow no hole punching.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("reach")
class TwoHomesPageIT {
    @TempDir
    Path temp;

    @Test
    void a_service_in_one_home_is_used_from_the_other() throws Exception {
        Optional<String> missing = RouterLab.missing().or(ContainerNetwork::missing);
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        String image = ContainerNetwork.image("nginx");
        try (var homes = new HomeNetwork(temp)) {
            homes.boot(Map.of(
                    "oak", homes.lab.publicHost(),
                    "birch", homes.lab.router(Nat.PORT_RESTRICTED, "192.168.1").host(),
                    "cedar", homes.lab.router(Nat.SYMMETRIC, "192.168.1").host()));
            var reader = new PageReader();
            List<ConsoleBlock> blocks = ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/two-homes.md"));
            assertThat(blocks).isNotEmpty().allMatch(ConsoleBlock::isRun);
            for (ConsoleBlock block : blocks) {
                assertThat(reader.follow(block, (command, output) -> {
                            if (command.startsWith("mycelium deploy")) {
                                // The lab reaches no registry.
                                homes.node("oak")
                                        .send("container", "import", image, "nginx", "--yes")
                                        .ok();
                            }
                            return homes.run(block.machine(), command, output);
                        }))
                        .isEmpty();
            }
            assertThat(homes.node("oak").metric("mycelium_relay_bytes_total")).isPositive();
        }
    }
}
