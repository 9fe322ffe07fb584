package network.mycelium.bench.telemetry;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;

/// Pipes lines of 100 bytes through each system's own command-line clients, and measures from the start of the
/// publisher to the exit of the reader. A node syncs each message, and a second node reads it over an encrypted
/// connection. Mosquitto is one broker with QoS 1, without persistence and TLS. `-Dmessages` sets the size of a run.
public final class TelemetryStreamBench {
    /// `mosquitto_pub` can exit early once its 16-bit message IDs wrap around.
    private static final int MESSAGES = Math.min(65_000, Integer.getInteger("messages", 60_000));

    private static final int RUNS = Integer.getInteger("runs", 5);
    private static final int WARM_UPS = 2;
    private static final String MOSQUITTO = """
            listener %d 127.0.0.1
            allow_anonymous true
            max_queued_messages 0
            set_tcp_nodelay true
            log_dest stderr
            log_type information
            log_type subscribe
            """;

    private final Metric rate = new Metric("Stream between two nodes, 100 B", "msg/s");
    private final Path directory;
    private final Path input;
    private final Path output;

    private TelemetryStreamBench(Path directory) throws IOException {
        this.directory = directory;
        output = directory.resolve("output");
        input = Files.write(
                directory.resolve("input"),
                IntStream.range(0, MESSAGES).mapToObj("%0100d"::formatted).toList());
    }

    /// @param args an empty directory on the disk to measure; `--json` or nothing
    public static void main(String[] args) throws Exception {
        var bench = new TelemetryStreamBench(Files.createDirectories(Path.of(args[0])));
        bench.mosquitto();
        bench.nodes();
        Metric.print(List.of(bench.rate), List.of(args).contains("--json"));
    }

    private void mosquitto() throws Exception {
        try (var ports = new FreePorts(1)) {
            int port = ports.numbers().getFirst();
            Path configuration = Files.writeString(directory.resolve("mosquitto.conf"), MOSQUITTO.formatted(port));
            Path log = directory.resolve("mosquitto.log");
            Process broker = new ProcessBuilder("/usr/sbin/mosquitto", "-c", configuration.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                await().atMost(TestNetwork.SOON)
                        .until(() -> Files.readString(log).contains(" running"));
                for (int run = -WARM_UPS; run < RUNS; run++) {
                    String topic = "bench/" + run;
                    List<String> common = List.of("-h", "127.0.0.1", "-p", "" + port, "-q", "1", "-t", topic);
                    measure(
                            words(List.of("mosquitto_sub", "-C", "" + MESSAGES), common),
                            () -> await().atMost(TestNetwork.SOON)
                                    .until(() -> Files.readString(log).contains(topic)),
                            words(List.of("mosquitto_pub", "-l"), common),
                            run < 0 ? _ -> {} : value -> rate.peer("Mosquitto", value));
                }
            } finally {
                broker.destroyForcibly().waitFor();
            }
        }
    }

    private void nodes() throws Exception {
        try (var network = new TestNetwork(directory)) {
            List<NodeProcess> all = network.network(2);
            for (NodeProcess node : all) {
                node.send("component", "load", "telemetry").ok();
            }
            NodeProcess source = all.getFirst();
            source.send("stream", "set", "bench").ok();
            List<String> follow =
                    List.of("follow", "bench", "--node", "founder", "--from", "end", "--limit", "" + MESSAGES);
            for (int run = -WARM_UPS; run < RUNS; run++) {
                awaitReaders(source, 0);
                measure(
                        words(stream(all.getLast()), follow),
                        () -> awaitReaders(source, 1),
                        words(stream(source), List.of("publish", "bench")),
                        run < 0 ? _ -> {} : rate::ours);
            }
        }
    }

    private static void awaitReaders(NodeProcess node, int count) {
        await().atMost(TestNetwork.SOON).until(() -> node.metric("mycelium_stream_readers") == count);
    }

    private static List<String> stream(NodeProcess node) {
        return List.of(NodeProcess.dist().resolve("mycelium").toString(), "--home", node.home.toString(), "stream");
    }

    private static List<String> words(List<String> first, List<String> rest) {
        return Stream.concat(first.stream(), rest.stream()).toList();
    }

    private void measure(List<String> reader, Runnable awaitReader, List<String> publisher, DoubleConsumer report)
            throws IOException, InterruptedException {
        List<Process> clients = new ArrayList<>();
        try {
            clients.add(new ProcessBuilder(reader)
                    .redirectOutput(output.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
            awaitReader.run();
            long began = System.nanoTime();
            clients.add(new ProcessBuilder(publisher)
                    .redirectInput(input.toFile())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
            awaitSuccess(clients.getFirst(), reader);
            double seconds = (System.nanoTime() - began) / 1e9;
            awaitSuccess(clients.getLast(), publisher);
            checkOutput();
            report.accept(MESSAGES / seconds);
        } finally {
            clients.forEach(Process::destroyForcibly);
        }
    }

    private static void awaitSuccess(Process process, List<String> command) throws IOException, InterruptedException {
        if (!process.waitFor(5, TimeUnit.MINUTES) || process.exitValue() != 0) {
            throw new IOException(command + " failed");
        }
    }

    private void checkOutput() throws IOException {
        List<String> payloads = Files.readAllLines(output).stream()
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
        if (!payloads.equals(Files.readAllLines(input))) {
            throw new IOException("The reader did not get exactly the published messages.");
        }
    }
}
