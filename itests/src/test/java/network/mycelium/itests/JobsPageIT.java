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

/// Runs `mycelium demo jobs`, and compares its output with docs/jobs-demo.md.
@Tag("jobs")
class JobsPageIT {
    private static final String PAGE = "docs/jobs-demo.md";

    @Test
    void four_nodes_expose_a_false_result_outlast_a_kill_and_prove_a_result(@TempDir Path temp) throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        String transcript = DemoTranscript.record("jobs", temp);
        // The page tolerates other numbers, but not in the demo's claims.
        assertThat(transcript)
                .containsSubsequence(
                        "\n2400 words\n3 of 3 agree.",
                        "\n2400 words\nFrom the cache",
                        "\n200 words\n",
                        "3 of 4 agree.",
                        "contradicts the verified result",
                        "\n1200 words\n",
                        "12 of 12 tasks succeeded.",
                        "3 members of \"demo\" signed the same result.");
        DemoTranscript.assertShows(
                transcript, PAGE, Files.readString(ForeignPeers.checkout().resolve(PAGE)));
    }
}
