package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/federation-move.md and docs/federation-content.md.
@Tag("federation")
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FederatedNodesPagesIT {
    private static final String FOUNDER = "mycelium";
    private static final String OAK = "mycelium --home /tmp/oak";
    private static final String BIRCH = "mycelium --home /tmp/birch";

    @TempDir
    Path temp;

    /// The networks `home` and `farm`.
    ///
    /// @param inviter of `birch`
    private static List<String> networks(String inviter, String... components) {
        List<String> commands = new ArrayList<>(List.of(
                FOUNDER + " up",
                OAK + " up",
                BIRCH + " up",
                FOUNDER + " init --network-name home --no-recovery",
                OAK + " init --network-name farm --name oak --no-recovery",
                "%s invite | %s join - --name birch".formatted(inviter, BIRCH)));
        for (String component : components) {
            commands.add(FOUNDER + " network direct " + component);
            commands.add(OAK + " network direct " + component);
            for (String node : List.of(FOUNDER, OAK, BIRCH)) {
                commands.add("%s component list | grep '^%s .* ACTIVE'".formatted(node, component));
            }
        }
        commands.addAll(List.of(
                FOUNDER + " network promote founder bridge",
                OAK + " network promote oak bridge",
                bridgeRuns(FOUNDER),
                bridgeRuns(OAK)));
        return commands;
    }

    private static String bridgeRuns(String node) {
        return node + " federation status | grep /p2p/";
    }

    @Test
    void nodes_move_and_networks_merge_and_split_as_the_page_shows() throws Exception {
        try (var nodes = new DocumentedNodes(temp)) {
            nodes.prepare(networks(FOUNDER, "federation"));
            for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/federation-move.md"))) {
                String first = block.machine() + " " + block.steps().getFirst().command();
                if (first.startsWith("birch mycelium network move")) {
                    nodes.prepare(List.of(BIRCH + " federation list | grep connected"));
                } else if (first.startsWith("elm mycelium federation offer")) {
                    nodes.prepare(List.of(bridgeRuns("mycelium --home /tmp/elm")));
                } else if (first.startsWith("elm mycelium init")) {
                    nodes.prepare(List.of("mycelium --home /tmp/elm up"));
                }
                assertThat(nodes.run(block)).isEmpty();
            }
        }
    }

    @Test
    void content_is_shared_as_the_page_shows() throws Exception {
        try (var nodes = new DocumentedNodes(temp)) {
            nodes.prepare(networks(OAK, "federation", "ipfs"));
            assertThat(nodes.follow("docs/federation-content.md")).isEmpty();
        }
    }
}
