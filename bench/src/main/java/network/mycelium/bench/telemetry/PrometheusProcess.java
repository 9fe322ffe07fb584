package network.mycelium.bench.telemetry;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.TestNetwork;

/// Debian's Prometheus on a free loopback port.
public final class PrometheusProcess implements AutoCloseable {
    public static final Path PROGRAM = Path.of("/usr/bin/prometheus");

    public final PrometheusClient client;
    /// The directory of its database.
    public final Path data;

    private final Process process;

    /// Returns when the server is ready.
    public PrometheusProcess(Path directory, String configuration, String... flags) throws IOException {
        Path file = Files.writeString(Files.createDirectories(directory).resolve("prometheus.yml"), configuration);
        Path log = directory.resolve("log");
        data = directory.resolve("data");
        try (var ports = new FreePorts(1)) {
            String address = "127.0.0.1:" + ports.numbers().getFirst();
            List<String> command = new ArrayList<>(List.of(
                    PROGRAM.toString(),
                    "--config.file=" + file,
                    "--storage.tsdb.path=" + data,
                    "--web.listen-address=" + address));
            command.addAll(List.of(flags));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            client = new PrometheusClient(URI.create("http://" + address + "/"), "none");
            await().atMost(TestNetwork.SOON)
                    .until(() -> !process.isAlive() || Files.readString(log).contains("Server is ready"));
            if (!process.isAlive()) {
                throw new IOException("Prometheus did not start: " + Files.readString(log));
            }
        }
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /// The sum of the samples of one of the server's own metrics.
    public double metric(String name) throws IOException, InterruptedException {
        return client.get("metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
