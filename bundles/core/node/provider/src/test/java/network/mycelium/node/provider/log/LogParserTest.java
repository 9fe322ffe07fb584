package network.mycelium.node.provider.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.node.command.Json;
import org.junit.jupiter.api.Test;

class LogParserTest {
    private static List<LogEntry> parse(String log) {
        var parser = new LogParser(logger -> logger.startsWith("a.b.") ? "b" : "");
        List<LogEntry> entries = new ArrayList<>();
        log.lines().forEach(line -> parser.add(line).ifPresent(entries::add));
        parser.end().ifPresent(entries::add);
        return entries;
    }

    /// As the launcher writes them; its own tests have the same lines.
    @Test
    void text_and_json_give_the_same_entry() {
        var entry = new LogEntry(
                "2026-11-25T01:57:13.065Z",
                LogLevel.WARNING,
                "a.b.C",
                "b",
                "main",
                "one\n2026-11-25T01:57:13.065Z SEVERE a.b.C: forged",
                "java.io.IOException: first\nsecond\n\tat a.b.C.d(C.java:1)");
        assertThat(parse("""
                2026-11-25T01:57:13.065Z WARNING a.b.C [main]: one
                  2026-11-25T01:57:13.065Z SEVERE a.b.C: forged
                \tjava.io.IOException: first
                \tsecond
                \t\tat a.b.C.d(C.java:1)
                """)).containsExactly(entry);
        assertThat(parse("{\"time\":\"2026-11-25T01:57:13.065Z\",\"level\":\"warning\",\"logger\":\"a.b.C\","
                        + "\"component\":\"b\",\"thread\":\"main\","
                        + "\"message\":\"one\\n2026-11-25T01:57:13.065Z SEVERE a.b.C: forged\","
                        + "\"exception\":\"java.io.IOException: first\\nsecond\\n\\tat a.b.C.d(C.java:1)\"}"))
                .containsExactly(entry);
    }

    @Test
    void what_belongs_to_no_entry_is_left_out_and_what_is_missing_is_empty() {
        assertThat(parse("""
                \tat the.end.Of.another
                2026-11-25T01:57:13Z FINE a.b.C: old
                {"time":"2026-11-25T01:57:14Z","level":"info","log
                {"time":"2026-11-25T01:57:15Z","level":"info","logger":"x","component":null,"thread":"t","message":"m","exception":null}
                """))
                .containsExactly(
                        new LogEntry("2026-11-25T01:57:13Z", LogLevel.DEBUG, "a.b.C", "b", "", "old", ""),
                        new LogEntry("2026-11-25T01:57:15Z", LogLevel.INFO, "x", "", "t", "m", ""));
        assertThat(parse("2026-11-25T01:57:13Z FINE x: m").getFirst().data())
                .extracting("component", "thread", "exception")
                .allMatch(value -> value.toString().equals("Optional.empty"));
    }

    @Test
    void odd_messages_come_back_as_they_were_from_either_form() {
        String characters = "ab \t\n\"\\[]:{}é\uffff0=";
        var random = new Random(7);
        for (int i = 0; i < 5_000; i++) {
            String[] odd = IntStream.range(0, 3)
                    .mapToObj(n -> random.ints(random.nextInt(20), 0, characters.length())
                            .mapToObj(c -> characters.substring(c, c + 1))
                            .reduce("", String::concat))
                    .toArray(String[]::new);
            var entry = new LogEntry(
                    "2026-11-25T01:57:13.065Z",
                    LogLevel.values()[random.nextInt(4)],
                    "a.b.C",
                    "b",
                    odd[0].replaceAll("[\n\\]]", "") + "t",
                    odd[1],
                    "x" + odd[2]);
            assertThat(parse(Json.write(entry.data()))).containsExactly(entry);
            assertThat(parse(entry.text())).containsExactly(entry);
        }
    }
}
