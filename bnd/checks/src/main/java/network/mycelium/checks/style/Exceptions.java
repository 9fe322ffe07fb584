package network.mycelium.checks.style;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What may break a rule, and why. Each line of the list is a rule, the end of a path, and the reason.
record Exceptions(List<Entry> entries) {
    /// @param path a whole path, or the end of one from a slash on
    record Entry(String rule, String path, String reason) {
        boolean covers(Problem problem) {
            return problem.rule().equals(rule) && ("/" + problem.path()).endsWith("/" + path);
        }
    }

    static Exceptions parse(Stream<String> lines) {
        List<Entry> entries = new ArrayList<>();
        lines.filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            String[] parts = line.split("\\s+", 3);
            if (parts.length < 3) {
                throw new IllegalArgumentException("Invalid exception: expected RULE FILE REASON, got: " + line);
            }
            entries.add(new Entry(parts[0], parts[1], parts[2]));
        });
        return new Exceptions(List.copyOf(entries));
    }

    boolean cover(Problem problem) {
        return entries.stream().anyMatch(entry -> entry.covers(problem));
    }

    /// Those that nothing needs any more.
    List<Entry> unneeded(List<Problem> problems) {
        return entries.stream()
                .filter(entry -> problems.stream().noneMatch(entry::covers))
                .toList();
    }
}
