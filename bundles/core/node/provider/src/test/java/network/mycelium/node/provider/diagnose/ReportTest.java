package network.mycelium.node.provider.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.CommandRunner.Answer;
import network.mycelium.node.command.CommandRunner.End;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
    /// A password that looks like nothing, and has to be written otherwise in JSON.
    private static final String PASSWORD = "zebra\"42\\x";

    private static final String TICKET = "mycelium2-CiQIARIgeHcAAAA";

    @TempDir
    Path temp;

    private static Map<String, String> texts(Report.Content content) throws IOException {
        var out = new ByteArrayOutputStream();
        Report.write(out, List.of(PASSWORD, "a"), content);
        Map<String, String> texts = new TreeMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(out.toByteArray()))) {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
                texts.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }

    @Test
    void secrets_are_in_no_part_of_it() throws IOException {
        String planted = "refused " + PASSWORD + " and " + TICKET + ", token=deadbeef for ada";
        String json = "[{\"problem\":\"zebra\\\"42\\\\x\",\"note\":\"" + TICKET + "\"}]";
        Path log = Files.writeString(temp.resolve("log"), planted + "\n");
        var runner = Fakes.of(
                CommandRunner.class,
                Map.of(
                        "commands",
                        a -> List.of(CommandList.of(
                                        "network",
                                        List.of(
                                                Command.of("members", "", "", 0, 0),
                                                Command.of("revoke", "", "", 0, 0),
                                                Command.of("peer", "PEER", "", 1, 1)))
                                .allow(Access.READ_ONLY, "members", "peer")),
                        "run",
                        a -> new Answer(End.BY_ITSELF, 0, json, "")));
        Thread named = Thread.ofPlatform().name("waits for " + PASSWORD).start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        });
        Map<String, String> texts = texts(report -> {
            report.add("report.json", json);
            report.addLog(log);
            report.addThreads();
            report.addAnswers(runner);
        });
        named.interrupt();

        assertThat(texts).containsOnlyKeys("report.json", "log.txt", "threads.txt", "network/members.json");
        assertThat(texts.values()).allSatisfy(text -> assertThat(text).doesNotContain("zebra", TICKET, "deadbeef"));
        assertThat(texts.get("log.txt"))
                .startsWith("refused (secret) and mycelium2-...")
                .contains("for ada");
        assertThat(texts.get("threads.txt")).contains("waits for (secret)", "ReportTest");
    }

    @Test
    void of_a_long_log_whole_lines_at_its_end_are_in_it() throws IOException {
        Path log = Files.writeString(temp.resolve("log"), "line of the log\n".repeat(100_000) + "the last one\n");
        String text = texts(report -> report.addLog(log)).get("log.txt");
        assertThat(text)
                .startsWith("line of the log\n")
                .endsWith("the last one\n")
                .hasSizeBetween(1_000_000, 1 << 20);
    }
}
