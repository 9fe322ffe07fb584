package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a demo, and compares its output with its page.
final class DemoTranscript {
    private DemoTranscript() {}

    /// Finds each command of a page in the transcript, in the same order and with the same response.
    static void assertShows(String transcript, String name, String page) {
        List<String> rest = transcript.lines().toList();
        for (ConsoleBlock block : ConsoleBlock.of(name, page.lines().toList())) {
            for (ConsoleBlock.Step step : block.steps()) {
                rest = after(block.machine() + "$ " + step.command(), step.output(), rest);
            }
        }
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

    /// Runs `mycelium demo NAME`, and returns its output without colours.
    static String record(String name, Path temp) throws Exception {
        Path output = temp.resolve("output");
        Path checkout = ForeignPeers.checkout();
        var builder = new ProcessBuilder(checkout.resolve("scripts/demo").toString(), name)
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
