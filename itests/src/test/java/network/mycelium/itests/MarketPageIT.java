package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
        String transcript = demo();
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
        List<String> rest = transcript.lines().toList();
        for (ConsoleBlock block : ConsoleBlock.of(PAGE, page.lines().toList())) {
            for (ConsoleBlock.Step step : block.steps()) {
                rest = after(block.machine() + "$ " + step.command(), step.output(), rest);
            }
        }
    }

    private static String swapOwners(String text) {
        return text.replace("carla", "\0").replace("dora", "carla").replace("\0", "dora");
    }

    /// Checks the next run of a command, and returns the lines that follow its output.
    private static List<String> after(String prompt, List<String> expected, List<String> lines) {
        List<String> rest = lines.stream()
                .dropWhile(line -> !OutputShape.fits(List.of(prompt), List.of(line)))
                .toList();
        assertThat(rest).as("%s in %s", prompt, lines).isNotEmpty();
        List<String> output = rest.stream()
                .skip(1)
                .takeWhile(line -> !line.isEmpty() && !line.matches("\\w*\\$ .*"))
                .toList();
        assertThat(OutputShape.fits(expected, output))
                .as("%s: expected %s, and printed %s", prompt, expected, output)
                .isTrue();
        return rest.subList(1 + output.size(), rest.size());
    }

    private String demo() throws Exception {
        Path output = temp.resolve("output");
        Path checkout = ForeignPeers.checkout();
        var builder = new ProcessBuilder(checkout.resolve("scripts/demo").toString(), "market")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("checkout", checkout.toString());
        builder.environment().put("dist", Core.dist().toString());
        builder.environment().put("java_home", System.getProperty("java.home"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        Process process = builder.start();
        try {
            process.waitFor(10, TimeUnit.MINUTES);
        } finally {
            // The demo removes its hosts on SIGTERM.
            process.destroy();
        }
        int exit = process.waitFor();
        String transcript = Files.readString(output).replaceAll("\u001b\\[\\d+m", "");
        System.out.println(transcript);
        assertThat(exit).as(transcript).isZero();
        return transcript;
    }
}
