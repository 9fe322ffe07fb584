package network.mycelium.node.provider.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class LogFollowerTest {
    private static final LogFilter ALL = new LogFilter(LogLevel.TRACE, "", Optional.empty());

    private static final Pattern LATER = Pattern.compile("number 2\\d{4}\n");

    @TempDir
    Path temp;

    private void write(String level, int from, int to) throws IOException {
        var lines = new StringBuilder();
        for (int i = from; i < to; i++) {
            lines.append("2026-11-25T01:57:13Z %s a.B [main]: number %d\n".formatted(level, i));
        }
        Files.writeString(temp.resolve("node.0.log"), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Test
    void what_there_is_no_room_for_is_counted_where_it_is_missing() throws Exception {
        var backlog = new Backlog();
        String entry = "x".repeat(1_023);
        for (int i = 0; i < 1_000; i++) {
            backlog.add(entry);
        }
        assertThat(backlog.take()).satisfies(piece -> {
            assertThat(piece.text()).hasSize(Backlog.ROOM);
            assertThat(piece.missed()).isEqualTo(1_000 - Backlog.ROOM / 1_024);
        });
        backlog.add("y".repeat(2 * Backlog.ROOM));
        assertThat(backlog.take().text()).as("one alone is given whole").hasSize(2 * Backlog.ROOM + 1);
        backlog.end(new IOException("gone"));
        assertThatThrownBy(backlog::take).hasMessage("gone");
    }

    @Test
    void new_entries_come_and_a_slow_reader_holds_up_nobody() throws Exception {
        write("INFO", 0, 30);
        var taken = new ByteArrayOutputStream();
        var begun = new CountDownLatch(1);
        var go = new CountDownLatch(1);
        var out = new PrintStream(taken, true, StandardCharsets.UTF_8) {
            @Override
            public void print(String text) {
                begun.countDown();
                try {
                    go.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                super.print(text);
            }
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                var reader = new LogReader(temp, logger -> "", ALL)) {
            Future<?> following = threads.submit(() -> {
                new LogFollower(reader, false).run(out, 10);
                return null;
            });
            begun.await();
            write("INFO", 30, 20_000);
            go.countDown();
            // Whatever is left out, later ones come.
            int[] last = {20_000};
            await().until(() -> {
                write("INFO", last[0], ++last[0]);
                return LATER.matcher(taken.toString(StandardCharsets.UTF_8)).find();
            });
            following.cancel(true);
            await().until(() -> following.state() != Future.State.RUNNING);
        }
        String text = taken.toString(StandardCharsets.UTF_8);
        assertThat(text).startsWith("2026-11-25T01:57:13Z INFO a.B [main]: number 20");
        int next = -1;
        var lines =
                Pattern.compile("number (\\d+)|\\((\\d+) entries are left out").matcher(text);
        while (lines.find()) {
            if (lines.group(2) != null) {
                next += Integer.parseInt(lines.group(2));
            } else {
                assertThat(Integer.parseInt(lines.group(1))).isEqualTo(next < 0 ? 20 : next);
                next = Integer.parseInt(lines.group(1)) + 1;
            }
        }
    }

    @Test
    void the_last_entries_of_a_level_a_logger_and_a_time_are_found_however_far_back() throws Exception {
        write("SEVERE", 0, 2);
        write("INFO", 2, 10_000);
        try (var reader = new LogReader(temp, logger -> "", new LogFilter(LogLevel.WARNING, "a", Optional.empty()))) {
            assertThat(reader.last(20)).extracting(LogEntry::message).containsExactly("number 0", "number 1");
            assertThat(reader.last(1)).extracting(LogEntry::message).containsExactly("number 1");
        }
        assertThat(LogReader.grave(temp, 5))
                .containsExactly(
                        "2026-11-25T01:57:13Z SEVERE a.B [main]: number 0",
                        "2026-11-25T01:57:13Z SEVERE a.B [main]: number 1");
        var later = new LogFilter(LogLevel.TRACE, "a.B", Optional.of(java.time.Instant.parse("2026-11-25T01:57:14Z")));
        var earlier = new LogFilter(LogLevel.TRACE, "", Optional.empty(), Optional.of(java.time.Instant.EPOCH));
        try (var reader = new LogReader(temp, logger -> "", earlier)) {
            assertThat(reader.last(10)).isEmpty();
        }
        var other = new LogFilter(LogLevel.TRACE, "a.Bc", Optional.empty());
        for (LogFilter none : new LogFilter[] {later, other}) {
            try (var reader = new LogReader(temp, logger -> "", none)) {
                assertThat(reader.last(20)).isEmpty();
            }
        }
    }
}
