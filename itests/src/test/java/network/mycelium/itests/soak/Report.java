package network.mycelium.itests.soak;

import static java.nio.file.StandardOpenOption.APPEND;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/// The history of a run and its violations. Each line also goes to `progress.log` at once. Thread-safe.
final class Report {
    private final Path directory;
    private final Path file;
    private final List<String> history = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private String round = "the start";
    private int rounds;

    Report(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.file = Files.writeString(directory.resolve("progress.log"), "");
    }

    synchronized void begin(String round) {
        this.round = "round %d, %s".formatted(++rounds, round);
        note(this.round);
    }

    /// A directory for the nodes' logs at this point of the run.
    synchronized Path logs(String moment) {
        return directory.resolve("%03d-%s".formatted(rounds, moment));
    }

    synchronized void note(String text) {
        String line =
                "%tT %s".formatted(LocalTime.now(ZoneOffset.UTC), text.strip().replaceAll("\\s*\n\\s*", " "));
        history.add(line);
        try {
            Files.writeString(file, line + "\n", APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void violated(Statement statement, String how) {
        violations.add("%s in %s: %s".formatted(statement, round, how.strip()));
        note("VIOLATED %s: %s".formatted(statement, how));
    }

    synchronized int violations() {
        return violations.size();
    }

    /// @throws AssertionError with all violations and the history, if there is a violation
    synchronized void assertClean() {
        if (!violations.isEmpty()) {
            throw new AssertionError("%s%n%d violations; the logs are in %s%n%s%n%nHistory:%n%s"
                    .formatted(
                            history.getFirst(),
                            violations.size(),
                            directory,
                            String.join("\n", violations),
                            String.join("\n", history)));
        }
    }
}
