package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `mycelium demo market`, and finds each command of docs/market-demo.md in its output, in the same order and with
/// the same response. On the page, `carla` is the owner that provides the grant first.
@Tag("market")
class MarketPageIT {
    private static final String PAGE = "docs/market-demo.md";

    @TempDir
    Path temp;

    @Test
    void five_nodes_serve_in_turn_outlast_two_kills_and_deliver_by_interest() throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        String transcript = DemoTranscript.record("market", temp);
        String page = Files.readString(ForeignPeers.checkout().resolve(PAGE));
        // The page tolerates other numbers, but not in the demo's claims.
        assertThat(transcript).contains("Delivered to 2 of 2.", "grep -c completed\n72\n");
        if (transcript.contains("kill -9 emma dora")) {
            int granted = page.indexOf("## Flood the queue");
            int discovery = page.indexOf("## Share a discovery");
            int kill = page.indexOf("## Kill the broker");
            page = page.substring(0, granted)
                    + swapOwners(page.substring(granted, discovery))
                    + page.substring(discovery, kill)
                    + swapOwners(page.substring(kill));
        }
        DemoTranscript.assertShows(transcript, PAGE, page);
    }

    private static String swapOwners(String text) {
        return text.replace("carla", "\0").replace("dora", "carla").replace("\0", "dora");
    }
}
