package network.mycelium.node.provider.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.logging.FileHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The files are written and renamed by what does it in a node.
class LogTailTest {
    private static final int FILE_BYTES = 1_000;

    @TempDir
    Path temp;

    private int written;

    private FileHandler log() throws IOException {
        var handler = new FileHandler(temp + "/node.%g.log", FILE_BYTES, 3, true);
        handler.setFormatter(new Formatter() {
            @Override
            public String format(LogRecord record) {
                return record.getMessage() + "\n";
            }
        });
        return handler;
    }

    private void write(FileHandler log, int lines) {
        for (int i = 0; i < lines; i++) {
            log.publish(new LogRecord(Level.INFO, "line " + written++));
        }
    }

    private static List<String> read(LogTail tail) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line = tail.next(); line != null; line = tail.next()) {
            lines.add(line);
        }
        return lines;
    }

    private static List<String> lines(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "line " + i).toList();
    }

    @Test
    void every_line_comes_once_and_in_order_however_often_the_files_change() throws Exception {
        var random = new Random(3);
        FileHandler log = log();
        write(log, 1);
        try (var tail = new LogTail(temp, Long.MAX_VALUE)) {
            List<String> read = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                // Up to two new files.
                write(log, random.nextInt(150));
                read.addAll(read(tail));
            }
            assertThat(read).isEqualTo(lines(0, written));
        }
        log.close();
    }

    @Test
    void who_falls_behind_by_all_files_goes_on_with_the_oldest() throws Exception {
        FileHandler log = log();
        write(log, 10);
        try (var tail = new LogTail(temp, Long.MAX_VALUE)) {
            assertThat(read(tail)).hasSize(10);
            write(log, 2_000);
            List<String> read = read(tail);
            assertThat(read).hasSizeBetween(200, 1_000).endsWith("line 2009");
            assertThat(read.subList(150, read.size())).isEqualTo(lines(written - read.size() + 150, written));
        }
        log.close();
    }

    @Test
    void it_begins_at_a_whole_line_as_far_back_as_is_wanted() throws Exception {
        assertThatThrownBy(() -> new LogTail(temp, 1)).isInstanceOf(NoSuchFileException.class);
        FileHandler log = log();
        write(log, 250);
        for (int back : new int[] {1, 50, 999, 1_200}) {
            try (var tail = new LogTail(temp, back)) {
                List<String> read = read(tail);
                assertThat(read).isEqualTo(lines(written - read.size(), written));
                assertThat(read.size() * 9).isBetween(back - 18, back);
                assertThat(tail.isWhole()).isFalse();
            }
        }
        try (var tail = new LogTail(temp, 1 << 20)) {
            assertThat(tail.isWhole()).isTrue();
        }
        log.close();
    }
}
