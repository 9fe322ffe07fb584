package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs every command block of the page on the primary spore, on three nodes.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class SporeDocsIT {
    private static final String PAGE = "docs/spores.md";

    @TempDir
    Path temp;

    @Test
    void every_command_prints_what_the_page_shows() throws Exception {
        assertThat(ConsoleBlock.of(ForeignPeers.checkout().resolve(PAGE))).allMatch(ConsoleBlock::isRun);
        try (var nodes = new DocumentedNodes(temp)) {
            assertThat(nodes.follow(PAGE)).isEmpty();
        }
    }
}
