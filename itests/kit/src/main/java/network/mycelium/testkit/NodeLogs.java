package network.mycelium.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// When a test fails, keeps what its nodes wrote: in `target/nodes/CLASS.METHOD/NODE/`, before the test's temporary
/// directory goes. JUnit finds this extension by itself where `junit.jupiter.extensions.autodetection.enabled` is true,
/// as with the parent `sdk`; elsewhere a test says `@ExtendWith(NodeLogs.class)`.
public final class NodeLogs implements BeforeAllCallback, AfterTestExecutionCallback {
    /// Output of each node's last process, by its home; of the test class that runs.
    private static final Map<Path, Path> NODES = new ConcurrentHashMap<>();

    static void of(Path home, Path output) {
        NODES.put(home, output);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        NODES.clear();
    }

    @Override
    public void afterTestExecution(ExtensionContext context) throws IOException {
        if (context.getExecutionException().isPresent()) {
            Path folder = Path.of(
                    "target",
                    "nodes",
                    context.getRequiredTestClass().getSimpleName() + "."
                            + context.getRequiredTestMethod().getName());
            int kept = keep(folder);
            if (kept > 0) {
                System.out.printf("The logs of %d nodes are in %s%n", kept, folder);
            }
        }
    }

    /// The last 60 lines of the log of the node with this home, or why there are none: for the message of a failure.
    public static String end(Path home) {
        try {
            List<String> lines = Files.readAllLines(home.resolve("log/node.0.log"));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size()));
        } catch (IOException e) {
            return "no log: " + e;
        }
    }

    /// @return of how many nodes
    static int keep(Path folder) throws IOException {
        int kept = 0;
        for (var node : NODES.entrySet()) {
            Path home = node.getKey();
            if (Files.isDirectory(home)) {
                Path target = Files.createDirectories(folder.resolve(home.getFileName()));
                copy(node.getValue(), target.resolve("output"));
                for (Path log : logs(home)) {
                    copy(log, target.resolve(log.getFileName()));
                }
                kept++;
            }
        }
        return kept;
    }

    private static List<Path> logs(Path home) throws IOException {
        Path folder = home.resolve("log");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".log")).toList();
        }
    }

    /// By streams: a node may still write.
    private static void copy(Path from, Path to) throws IOException {
        try (var out = Files.newOutputStream(to)) {
            Files.copy(from, out);
        }
    }
}
