package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.RouterLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/lending.md on a public host and a friend's host behind a router.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("jobs")
class LendingPageIT {
    @TempDir
    Path temp;

    @Test
    void a_friend_lends_capacity_and_nothing_else() throws Exception {
        Optional<String> missing = RouterLab.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        try (var homes = new HomeNetwork(temp)) {
            homes.boot(Map.of(
                    "oak",
                    homes.lab.publicHost(),
                    "cedar",
                    homes.lab.router(Nat.SYMMETRIC).host()));
            var reader = new PageReader();
            List<ConsoleBlock> blocks = ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/lending.md"));
            assertThat(blocks).isNotEmpty().allMatch(ConsoleBlock::isRun);
            List<String> problems = new ArrayList<>();
            for (ConsoleBlock block : blocks) {
                problems.addAll(reader.follow(block, (command, output) -> homes.run(block.machine(), command, output)));
            }
            assertThat(problems).isEmpty();
            // The page tolerates other numbers.
            assertThat(homes.node("oak").send("job", "runners").ok().out()).contains("1.0 CPUs, 512 MiB");
        }
    }
}
