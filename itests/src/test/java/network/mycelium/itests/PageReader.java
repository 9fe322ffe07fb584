package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.TestNetwork;

/// Somebody who gives the commands of pages as they stand there, and looks whether they print what is shown. In
/// capitals stands what an earlier command printed: `TICKET`, `ADDRESS`, `PEER`, `PUBLISHER`, `NUMBER`, `SERVICE`,
/// `REVISION`, `HASH`, `VOTE`, `IPNS_NAME`, `ROOT`.
final class PageReader {
    private static final Duration LOOK = Duration.ofMillis(200);
    /// What may be asked again until it says what is shown.
    private static final Pattern LOOKS = Pattern.compile(
            ".*\\b(status|runners|offers|map|list|info|members|p2p reach|p2p nat|directives|outcomes|nodes|charter|peers|roles|health|why|answer|greet|services|history|log|curl|stat|managers|proposals|disks|fallen|votes|refused|decisions|policies|bft validators|spore seed$)\\b.*");
    private static final Map<String, Pattern> PRINTED = new LinkedHashMap<>();

    static {
        PRINTED.put("TICKET", Pattern.compile("mycelium\\d+-[\\w-]+"));
        PRINTED.put("ADDRESS", Pattern.compile("/ip4/127\\.0\\.0\\.1/tcp/\\d+/p2p/12D3Koo\\w+"));
        PRINTED.put("PEER", Pattern.compile("12D3Koo\\w+"));
        PRINTED.put("PUBLISHER", Pattern.compile("ed25519:[\\w-]{20,}"));
        PRINTED.put("NUMBER", Pattern.compile("(?<=, number )\\w+"));
        PRINTED.put("SERVICE", Pattern.compile("10\\.96\\.\\d+\\.\\d+"));
        PRINTED.put("HASH", Pattern.compile("(?<=^Charter \\d{1,4} \\()\\w+"));
        PRINTED.put("VOTE", Pattern.compile("^[0-9a-f]{12}(?=  )"));
        PRINTED.put("IPNS_NAME", Pattern.compile("k51\\w{59}"));
        PRINTED.put("ROOT", Pattern.compile("^bafy\\w{55}(?=  )"));
        PRINTED.put("REVISION", Pattern.compile("(?<=^revision  )\\d+"));
    }

    /// Where commands are given.
    interface Shell {
        /// @param output gets the lines that the command prints
        /// @return its exit code
        int run(String command, List<String> output) throws Exception;
    }

    private final Map<String, String> printed = new LinkedHashMap<>();
    private Duration timeout = SOON;
    private Duration interval = LOOK;

    /// Waits as for nodes under a condition.
    void slowly() {
        timeout = TestNetwork.SLOWLY;
        interval = Duration.ofSeconds(5);
    }

    /// Gives the commands of a block.
    ///
    /// @return what was not as it is shown
    List<String> follow(ConsoleBlock block, Shell shell) throws Exception {
        List<String> problems = new ArrayList<>();
        for (ConsoleBlock.Step step : block.steps()) {
            String problem = follow(step, block.exit(), shell);
            if (!problem.isEmpty()) {
                problems.add("%s line %d, %s: %s".formatted(block.page(), block.line(), step.command(), problem));
            }
        }
        return problems;
    }

    private String follow(ConsoleBlock.Step step, int exit, Shell shell) throws Exception {
        String command = filledIn(step.command());
        long until = System.nanoTime() + timeout.toNanos();
        while (true) {
            var output = new ArrayList<String>();
            int ended = shell.run(command, output);
            output.forEach(this::keep);
            if (ended == exit && OutputShape.fits(step.output(), output)) {
                return "";
            }
            if (!LOOKS.matcher(command).matches() || System.nanoTime() > until) {
                return "exit %d, expected%n  %s%nand printed%n  %s"
                        .formatted(ended, String.join("\n  ", step.output()), String.join("\n  ", output));
            }
            LockSupport.parkNanos(interval.toNanos());
        }
    }

    private String filledIn(String command) {
        String filled = command;
        for (Map.Entry<String, String> one : printed.entrySet()) {
            filled = filled.replaceAll(
                    "(?<![\\w-])" + one.getKey() + "(?![\\w-])", Matcher.quoteReplacement(one.getValue()));
        }
        return filled;
    }

    private void keep(String line) {
        PRINTED.forEach((name, pattern) -> {
            Matcher found = pattern.matcher(line);
            if (found.find()) {
                printed.put(name, found.group());
            }
        });
    }
}
