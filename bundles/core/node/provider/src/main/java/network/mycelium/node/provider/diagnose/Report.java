package network.mycelium.node.provider.diagnose;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Secrets;

/// An archive for who helps to find a fault. Each text passes one place, where secrets are hidden: what looks like one,
/// and what is one by the settings of this node, wherever it stands.
final class Report {
    private static final int END_OF_LOG = 1 << 20;
    private static final int LEAST_SECRET = 4;
    private static final String HIDDEN = "(secret)";
    private static final CommandRunner.Caller CALLER =
            new CommandRunner.Caller("node diagnostics", "", Access.READ_ONLY);
    private static final CommandRunner.Limits LIMITS = new CommandRunner.Limits(Duration.ofSeconds(10), 1 << 20);

    private final ZipOutputStream zip;
    private final List<String> secrets;

    private Report(OutputStream out, List<String> secrets) {
        this.zip = new ZipOutputStream(out);
        // What contains another one goes first.
        this.secrets = secrets.stream()
                .flatMap(secret -> Stream.of(secret, inJson(secret)))
                .filter(secret -> secret.length() >= LEAST_SECRET)
                .sorted((a, b) -> b.length() - a.length())
                .toList();
    }

    private static String inJson(String text) {
        String quoted = Json.write(text);
        return quoted.substring(1, quoted.length() - 1);
    }

    interface Content {
        void addTo(Report report) throws IOException;
    }

    /// @param secrets values that must not be in it
    static void write(OutputStream out, List<String> secrets, Content content) throws IOException {
        var buffered = new BufferedOutputStream(out);
        var report = new Report(buffered, secrets);
        content.addTo(report);
        report.zip.finish();
        buffered.flush();
    }

    void add(String name, String text) throws IOException {
        String hidden = text;
        for (String secret : secrets) {
            hidden = hidden.replace(secret, HIDDEN);
        }
        zip.putNextEntry(new ZipEntry(name));
        zip.write(Secrets.hide(hidden).getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    /// Its newest lines.
    void addLog(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (var log = new RandomAccessFile(file.toFile(), "r")) {
            long begin = Math.max(0, log.length() - END_OF_LOG);
            log.seek(begin);
            byte[] end = new byte[(int) (log.length() - begin)];
            log.readFully(end);
            String text = new String(end, StandardCharsets.UTF_8);
            // A secret that is cut in two is not known for one.
            add("log.txt", begin == 0 ? text : text.substring(text.indexOf('\n') + 1));
        }
    }

    void addThreads() throws IOException {
        var text = new StringBuilder();
        Map<String, StackTraceElement[]> all = new TreeMap<>();
        Thread.getAllStackTraces()
                .forEach((thread, stack) ->
                        all.put("%s #%d %s".formatted(thread.getName(), thread.threadId(), thread.getState()), stack));
        all.forEach((thread, stack) -> {
            text.append(thread).append('\n');
            Arrays.stream(stack)
                    .forEach(call -> text.append("    ").append(call).append('\n'));
        });
        add("threads.txt", text.toString());
    }

    /// What all commands answer that only look and need no word: so each capability is in it, and the members.
    void addAnswers(CommandRunner runner) throws IOException {
        for (CommandList scope : runner.commands()) {
            for (Command command : scope.commands()) {
                if (command.access() == Access.READ_ONLY && command.least() == 0 && !command.usesKey()) {
                    var answer = runner.run(List.of(scope.scope(), command.name()), CALLER, LIMITS);
                    add("%s/%s.json".formatted(scope.scope(), command.name()), answer.output() + answer.error());
                }
            }
        }
    }
}
