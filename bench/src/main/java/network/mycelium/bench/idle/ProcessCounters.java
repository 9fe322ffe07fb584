package network.mycelium.bench.idle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.load.ComponentCost;

/// What a node has used since its start, as the kernel counts it.
///
/// @param wakeUps the voluntary context switches of each thread that is alive
/// @param sent bytes on its open connections, without TCP's headers
/// @param written bytes for the disk
record ProcessCounters(long nanos, double cpuSeconds, Map<Path, Long> wakeUps, long sent, long written) {
    private static final Pattern SENT = Pattern.compile("bytes_sent:(\\d+)");

    static ProcessCounters of(long pid, Host host) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        Map<Path, Long> wakeUps = new HashMap<>();
        try (var threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path thread : threads) {
                try {
                    wakeUps.put(thread, field(thread.resolve("status"), "voluntary_ctxt_switches:"));
                } catch (IOException e) {
                    if (!(e instanceof NoSuchFileException) && Files.exists(thread)) {
                        throw e;
                    }
                }
            }
        }
        long sent = SENT.matcher(host.run("ss", "-HtinO", "state", "established"))
                .results()
                .mapToLong(bytes -> Long.parseLong(bytes.group(1)))
                .sum();
        return new ProcessCounters(
                System.nanoTime(),
                ComponentCost.processorSeconds(pid),
                wakeUps,
                sent,
                field(process.resolve("io"), "write_bytes:"));
    }

    private static long field(Path file, String name) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length()).strip()))
                .sum();
    }

    double secondsSince(ProcessCounters before) {
        return (nanos - before.nanos) / 1e9;
    }

    long wakeUpsSince(ProcessCounters before) {
        return wakeUps.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.wakeUps.getOrDefault(thread.getKey(), 0L))
                .sum();
    }
}
