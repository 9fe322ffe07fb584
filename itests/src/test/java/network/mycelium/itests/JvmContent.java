package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import org.awaitility.core.ConditionTimeoutException;

/// What the JVM of a node holds, as the JDK's own tool sees it from outside.
final class JvmContent {
    private static final Pattern TOTAL = Pattern.compile("Total\\s+\\d+\\s+(\\d+)");

    private JvmContent() {}

    /// Bytes of all objects after a full collection.
    static long heap(NodeProcess node) throws IOException, InterruptedException {
        String histogram = node.jcmd("GC.class_histogram");
        Matcher total = TOTAL.matcher(histogram);
        if (!total.find()) {
            throw new IOException("no histogram: " + histogram);
        }
        return Long.parseLong(total.group(1));
    }

    /// Classes that are loaded, and threads that run, with a word in their names or stacks. Virtual threads are
    /// only in a dump into a file.
    static List<String> traces(NodeProcess node, String word) throws IOException, InterruptedException {
        Path threads = Files.createTempFile("threads", ".txt");
        try {
            node.jcmd("Thread.dump_to_file -overwrite " + threads);
            return (node.jcmd("VM.class_hierarchy") + Files.readString(threads))
                    .lines()
                    .filter(line -> line.contains(word))
                    .toList();
        } finally {
            Files.delete(threads);
        }
    }

    /// Waits until there are no [#traces] of a word.
    ///
    /// @throws AssertionError if some stay. It says what holds them, for such a leak may not come again.
    static void awaitGone(NodeProcess node, String word) throws IOException, InterruptedException {
        try {
            await().atMost(SOON).untilAsserted(() -> {
                // Classes go with a full collection.
                heap(node);
                assertThat(traces(node, word)).isEmpty();
            });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "%s stays on %s: %s%n%s"
                            .formatted(word, node.home.getFileName(), holders(node, word), e.getMessage()),
                    e);
        }
    }

    /// The shortest ways from the roots of the heap to the classes with a word in their names, one for each loader.
    private static List<String> holders(NodeProcess node, String word) throws IOException, InterruptedException {
        Path dump = node.home.resolveSibling(node.pid() + ".hprof").toAbsolutePath();
        node.jcmd("GC.heap_dump -overwrite " + dump);
        return HeapPaths.toLoadersOf(dump, word);
    }
}
