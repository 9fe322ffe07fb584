package network.mycelium.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What happens to a simulated network, as text that is read line by line: a time, an action, and its words.
///
/// ```
/// # Two halves that only node 3 can talk to
/// 2s    cut 1,2 <-> 4,5
/// 12s   heal
/// ```
///
/// [Faults] says which actions there are. Empty lines and what follows a `#` are for the reader.
public record Scenario(List<Step> steps) {
    private static final Pattern DURATION = Pattern.compile("(\\d+)(us|ms|s|min)");

    /// @param at since the scenario began
    public record Step(Duration at, String action, List<String> words) {
        @Override
        public String toString() {
            return "%-9s %s %s"
                    .formatted(text(at), action, String.join(" ", words))
                    .stripTrailing();
        }
    }

    public Scenario {
        steps = List.copyOf(steps);
    }

    /// @throws IllegalArgumentException with the line that makes no sense
    public static Scenario parse(String text) {
        List<Step> steps = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String said = line.replaceFirst("#.*", "").strip();
            if (said.isEmpty()) {
                continue;
            }
            List<String> words = List.of(said.split("\\s+"));
            if (words.size() < 2) {
                throw new IllegalArgumentException("'" + line + "' has no action after its time");
            }
            Duration at = duration(words.getFirst());
            if (!steps.isEmpty() && at.compareTo(steps.getLast().at()) < 0) {
                throw new IllegalArgumentException("'" + line + "' comes before the line above it");
            }
            steps.add(new Step(at, words.get(1), words.subList(2, words.size())));
        }
        return new Scenario(steps);
    }

    /// Reads `250us`, `300ms`, `2s` or `1min`.
    public static Duration duration(String text) {
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "Invalid time '" + text + "': expected a value such as 300ms, 2s or 1min");
        }
        long number = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "us" -> Duration.ofNanos(number * 1000);
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            default -> Duration.ofMinutes(number);
        };
    }

    /// The other way round.
    public static String text(Duration time) {
        return time.toMillis() % 1000 == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }

    /// When the last step is taken.
    public Duration end() {
        return steps.isEmpty() ? Duration.ZERO : steps.getLast().at();
    }

    /// The text of the scenario, which [#parse] reads.
    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining("\n"));
    }
}
