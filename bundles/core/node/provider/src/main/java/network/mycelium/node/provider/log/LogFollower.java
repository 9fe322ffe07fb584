package network.mycelium.node.provider.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.ClosedByInterruptException;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.node.command.Json;

/// Shows what comes into the log, for as long as somebody takes it.
final class LogFollower {
    private final LogReader reader;
    private final boolean json;
    private final Backlog backlog = new Backlog();

    /// @param json whether each entry is an object in a line
    LogFollower(LogReader reader, boolean json) {
        this.reader = reader;
        this.json = json;
    }

    /// Until the thread is interrupted, or nobody takes anything any more.
    ///
    /// @param last how many entries of before are shown first
    /// @throws Exception if the log cannot be read
    void run(PrintStream out, int last) throws Exception {
        Function<LogEntry, String> form = json ? entry -> Json.write(entry.data()) : LogEntry::text;
        String before = reader.last(last).stream().map(form).collect(Collectors.joining("\n"));
        if (!before.isEmpty()) {
            backlog.add(before);
        }
        Thread reading = Thread.ofVirtual().name("log").start(() -> read(form));
        try {
            while (!out.checkError()) {
                Backlog.Piece next = backlog.take();
                out.print(next.text());
                if (next.missed() > 0) {
                    out.println(missed(next.missed()));
                }
            }
        } finally {
            reading.interrupt();
            reading.join();
        }
    }

    private void read(Function<LogEntry, String> form) {
        try {
            reader.follow(entry -> backlog.add(form.apply(entry)));
        } catch (InterruptedException | ClosedByInterruptException e) {
            // Nobody takes it any more.
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            backlog.end(e);
        }
    }

    private String missed(int entries) {
        return json
                ? Json.write(Map.of("missed", entries))
                : "(%d entries are left out here: they came faster than they were taken)".formatted(entries);
    }
}
