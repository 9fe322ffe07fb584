package network.mycelium.node.provider.log;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Reads the entries of the log that are wanted: the last ones, then what comes. For one thread.
public final class LogReader implements AutoCloseable {
    /// Mostly the last entries are within this.
    private static final long NEAR = 256 << 10;

    /// How often it is looked whether there is more.
    private static final Duration LOOK = Duration.ofMillis(100);

    private final Path folder;
    private final UnaryOperator<String> components;
    private final LogFilter filter;
    private LogTail tail;
    private LogParser parser;

    /// @param components tells which component a logger is of
    LogReader(Path folder, UnaryOperator<String> components, LogFilter filter) {
        this.folder = folder;
        this.components = components;
        this.filter = filter;
    }

    /// The last warnings and errors, as text.
    public static List<String> grave(Path folder, int most) throws IOException {
        var filter = new LogFilter(LogLevel.WARNING, "", Optional.empty());
        try (var reader = new LogReader(folder, logger -> "", filter)) {
            return reader.last(most).stream().map(LogEntry::text).toList();
        }
    }

    /// The last entries that are wanted, the newest last; at first only the end of the log is read for them.
    List<LogEntry> last(int most) throws IOException {
        Optional<List<LogEntry>> near = last(most, NEAR);
        return near.isPresent() ? near.get() : last(most, Long.MAX_VALUE).orElseThrow();
    }

    /// @return empty if there may be more of them before
    private Optional<List<LogEntry>> last(int most, long back) throws IOException {
        close();
        tail = new LogTail(folder, back);
        parser = new LogParser(components);
        var last = new ArrayDeque<LogEntry>();
        boolean all = tail.isWhole();
        for (String line = tail.next(); line != null; line = tail.next()) {
            Optional<LogEntry> entry = parser.add(line);
            all |= entry.filter(filter::isBefore).isPresent();
            keep(entry, last, most);
        }
        keep(parser.end(), last, most);
        return all || last.size() >= most ? Optional.of(new ArrayList<>(last)) : Optional.empty();
    }

    private void keep(Optional<LogEntry> entry, ArrayDeque<LogEntry> last, int most) {
        entry.filter(filter).ifPresent(last::add);
        if (last.size() > most) {
            last.remove();
        }
    }

    /// Gives each that comes after [those][#last], until the thread is interrupted.
    void follow(Consumer<LogEntry> to) throws IOException, InterruptedException {
        boolean quiet = false;
        while (true) {
            String line = tail.next();
            if (line != null) {
                quiet = false;
                parser.add(line).filter(filter).ifPresent(to);
                continue;
            }
            if (quiet) {
                // What belongs to an entry is written at once.
                parser.end().filter(filter).ifPresent(to);
            }
            quiet = true;
            Thread.sleep(LOOK);
        }
    }

    @Override
    public void close() throws IOException {
        if (tail != null) {
            tail.close();
        }
    }
}
