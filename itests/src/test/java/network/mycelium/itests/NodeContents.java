package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;

/// The bundles, configurations, threads and listening ports of a node. It reads Linux's `/proc`.
final class NodeContents {
    /// The JDK starts these on first use, and keeps them. Linux cuts names after 15 characters.
    private static final String JDK_THREADS = "thread (C[12] Compiler|ForkJoinPool|VirtualThread|Cleaner|Keep-Alive"
            + "|process reaper|Attach List|FileSystemWatch|.*-Poller|Timer-|HttpClient-|idle-timeout|Java2D).*";

    private static final String LISTENING = "0A";

    private final Set<String> known;

    private NodeContents(Set<String> known) {
        this.known = known;
    }

    static NodeContents of(NodeProcess node) throws IOException {
        return new NodeContents(read(node));
    }

    /// @param tolerated the beginnings of the names of threads that a library does not end on Karaf either
    void awaitNothingAdded(NodeProcess node, List<String> tolerated) throws IOException {
        try {
            node.await("no leftover")
                    .untilAsserted(() -> assertThat(read(node))
                            .filteredOn(item -> !known.contains(item) && !item.matches(JDK_THREADS))
                            .filteredOn(item -> tolerated.stream().noneMatch(name -> item.startsWith("thread " + name)))
                            .isEmpty());
        } finally {
            // One leftover fails one row.
            known.addAll(read(node));
        }
    }

    private static Set<String> read(NodeProcess node) throws IOException {
        Set<String> all = new TreeSet<>();
        node.send("felix:lb", "-s").ok().out().lines().forEach(line -> all.add("bundle " + line.strip()));
        node.send("node", "config")
                .ok()
                .out()
                .lines()
                .forEach(line -> all.add("configuration " + line.split(" ", 2)[0]));
        Path process = Path.of("/proc/" + node.pid());
        for (Path task : list(process.resolve("task"))) {
            try {
                all.add("thread "
                        + Files.readString(task.resolve("comm")).strip().replaceAll("[-#]?\\d+$", ""));
            } catch (IOException ended) {
                assertThat(node.isAlive()).isTrue();
            }
        }
        ports(process).forEach(address -> all.add("port " + address));
        return all;
    }

    private static Set<String> ports(Path process) throws IOException {
        Set<String> descriptors = new HashSet<>();
        for (Path descriptor : list(process.resolve("fd"))) {
            try {
                descriptors.add(Files.readSymbolicLink(descriptor).toString());
            } catch (NoSuchFileException closed) {
                assertThat(process).exists();
            }
        }
        Set<String> ports = new HashSet<>();
        for (Path table : List.of(process.resolve("net/tcp"), process.resolve("net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] fields = line.strip().split("\\s+", -1);
                if (fields[3].equals(LISTENING) && descriptors.contains("socket:[" + fields[9] + "]")) {
                    ports.add(fields[1]);
                }
            }
        }
        return ports;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
