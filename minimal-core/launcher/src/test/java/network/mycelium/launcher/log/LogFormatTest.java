package network.mycelium.launcher.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class LogFormatTest {
    private static final LogFormat TEXT = new LogFormat(false, logger -> "part");
    private static final LogFormat JSON = new LogFormat(true, logger -> logger.startsWith("known") ? "part" : "");

    private static LogRecord record(Level level, String message) {
        var record = new LogRecord(level, message);
        record.setLoggerName("known.Logger");
        record.setInstant(java.time.Instant.parse("2026-11-25T01:57:13.065Z"));
        return record;
    }

    @Test
    void what_is_logged_cannot_steer_a_terminal() {
        assertThat(LogFormat.printable("a \u001b[2J\u009b1m\r\u202ename\n\tat line é 😀\n"))
                .isEqualTo("a \\u001b[2J\\u009b1m\\u000d\\u202ename\n\tat line é 😀\n");
        assertThat(LogFormat.printable("\u2028 half \ud83d. hidden \udb40\udc41"))
                .isEqualTo("\\u2028 half \\ud83d. hidden \\udb40\\udc41");
    }

    @Test
    void no_message_looks_like_an_entry_of_its_own() {
        Thread.currentThread().setName("a]: thread");
        var record = record(Level.WARNING, "{0} left");
        record.setParameters(new Object[] {"eve\n2026-11-25T01:57:13.065Z SEVERE known.Logger: forged"});
        record.setThrown(new IOException("first\nsecond"));
        assertThat(TEXT.format(record).lines())
                .startsWith(
                        "2026-11-25T01:57:13.065Z WARNING known.Logger [a): thread]: eve",
                        "  2026-11-25T01:57:13.065Z SEVERE known.Logger: forged left",
                        "\tjava.io.IOException: first",
                        "\tsecond")
                .element(4)
                .asString()
                .startsWith("\t\tat network.mycelium.launcher.log.LogFormatTest");
    }

    @Test
    void as_json_an_entry_is_one_line_with_all_fields() {
        Thread.currentThread().setName("main");
        assertThat(JSON.format(record(Level.FINE, "say \"a\\b\"\n\tand\u0007")))
                .isEqualTo("{\"time\":\"2026-11-25T01:57:13.065Z\",\"level\":\"debug\",\"logger\":\"known.Logger\","
                        + "\"component\":\"part\",\"thread\":\"main\",\"message\":\"say \\\"a\\\\b\\\"\\n\\tand\\\\u0007\","
                        + "\"exception\":null}\n");
        var record = record(Level.SEVERE, "x");
        record.setLoggerName(null);
        record.setThrown(new IOException("why"));
        assertThat(JSON.format(record))
                .contains("\"level\":\"error\",\"logger\":\"null\",\"component\":null")
                .contains("\"exception\":\"java.io.IOException: why\\n\\tat network")
                .endsWith("\"}\n");
    }

    /// Whatever is said, no line has a character that JSON does not allow in a string.
    @Test
    void odd_characters_leave_one_object_a_line() {
        var random = new Random(20);
        for (int i = 0; i < 20_000; i++) {
            var message = new StringBuilder();
            for (int n = random.nextInt(12); n > 0; n--) {
                int range = random.nextBoolean() ? 0x100 : 0x10000;
                message.append((char) random.nextInt(range));
            }
            String line = JSON.format(record(Level.INFO, message.toString()));
            assertThat(line).endsWith("}\n");
            assertThat(line.substring(0, line.length() - 1).chars()).noneMatch(c -> c < 0x20);
            assertThat(line).matches("(?s)\\{(\"[a-z]+\":(null|\"([^\"\\\\]|\\\\[nt\"\\\\])*\")[,}]){7}\n");
        }
    }
}
