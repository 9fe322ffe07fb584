package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;

/// What the JVM of a node holds, as the JDK's own tool sees it from outside.
final class JvmContent {
    private static final Pattern TOTAL = Pattern.compile("Total\\s+\\d+\\s+(\\d+)");
    /// A heap dump is slow, and most classes are gone before this time.
    private static final Duration BEFORE_INSPECTION = Duration.ofSeconds(10);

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

    /// Waits until there are no [#traces] of a word, except classes that only soft references keep. The JDK caches
    /// method handles in those, and drops them after minutes or when it needs the memory.
    ///
    /// @throws AssertionError if some stay. It says what holds them, for such a leak may not come again.
    static void awaitGone(NodeProcess node, String word) {
        Instant inspection = Instant.now().plus(BEFORE_INSPECTION);
        await().alias("%s stays on %s".formatted(word, node.home.getFileName()))
                .atMost(SOON)
                // Each poll starts three JVMs.
                .pollDelay(Duration.ofSeconds(1))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> {
                    // Classes go with a full collection.
                    heap(node);
                    List<String> traces = traces(node, word);
                    if (traces.isEmpty() || Instant.now().isBefore(inspection)) {
                        assertThat(traces).isEmpty();
                    } else {
                        assertThat(traces).as("threads").allMatch(line -> line.contains("|--"));
                        assertThat(holders(node, word))
                                .as("holders of %s", traces)
                                .isEmpty();
                    }
                });
    }

    /// The shortest ways from the roots of the heap to the classes with a word in their names, one for each loader.
    private static List<String> holders(NodeProcess node, String word) throws IOException, InterruptedException {
        // The reader keeps an index beside the dump, so each has a directory of its own.
        Path dump = Files.createTempDirectory(node.home.getParent(), "heap")
                .resolve("heap.hprof")
                .toAbsolutePath();
        node.jcmd("GC.heap_dump -overwrite " + dump);
        return HeapPaths.toLoadersOf(dump, word);
    }
}
