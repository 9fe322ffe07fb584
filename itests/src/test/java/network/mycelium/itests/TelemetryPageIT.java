package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `mycelium demo telemetry`, and compares its output with docs/telemetry-demo.md.
@Tag("telemetry")
class TelemetryPageIT {
    private static final String PAGE = "docs/telemetry-demo.md";
    private static final Pattern ROLES = Pattern.compile("is evaluated by (\\w+)\\. A disk of (\\w+) starts");

    @Test
    void an_alert_arrives_once_although_its_evaluator_is_killed(@TempDir Path temp) throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        String transcript = withThePagesNames(DemoTranscript.record("telemetry", temp));

        assertThat(transcript.lines().filter(line -> line.matches("\\w+ DiskFillsUp: .*/data on oak .*")))
                .singleElement(InstanceOfAssertFactories.STRING)
                .startsWith("firing");
        assertThat(transcript)
                .containsOnlyOnce("firing MemberDown: The member elm")
                .containsPattern("\nelm .*[▁-█]{4}");
        // The number of steps before the first sample depends on the host's speed.
        DemoTranscript.assertShows(
                transcript.replaceAll("·*[▁-█][·▁-█]*", "SPARKLINE"),
                PAGE,
                Files.readString(ForeignPeers.checkout().resolve(PAGE)).replaceAll("·*[▁-█][·▁-█]*", "SPARKLINE"));
    }

    /// The members' random keys decide which of them evaluates the rule.
    private static String withThePagesNames(String transcript) {
        Matcher roles = ROLES.matcher(transcript);
        assertThat(roles.find()).as(transcript).isTrue();
        Map<String, String> names = Map.of(roles.group(1), "elm", roles.group(2), "oak");
        return transcript.substring(0, roles.start())
                + Pattern.compile("\\b(founder|oak|elm)\\b")
                        .matcher(transcript.substring(roles.start()))
                        .replaceAll(name -> names.getOrDefault(name.group(), "founder"));
    }
}
