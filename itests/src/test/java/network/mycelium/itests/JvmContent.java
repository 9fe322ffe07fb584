package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;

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
}
