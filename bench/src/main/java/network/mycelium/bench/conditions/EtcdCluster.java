package network.mycelium.bench.conditions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.conditions.ProcessConditions;
import org.awaitility.Awaitility;
import org.json.JSONObject;

/// Servers of etcd with their default timeouts, on loopback. Clients use the JSON gateway.
final class EtcdCluster implements AutoCloseable {
    private final int size;
    private final FreePorts ports;
    private final List<Process> servers = new ArrayList<>();
    private final List<ProcessConditions> limits = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    EtcdCluster(int size) throws IOException {
        this.size = size;
        this.ports = new FreePorts(2 * size);
    }

    private String url(int port) {
        return "http://127.0.0.1:" + ports.numbers().get(port);
    }

    /// Returns when each server has accepted a write.
    void start(Path program, Path directory, Set<Condition> conditions) throws IOException {
        Files.createDirectories(directory);
        String cluster = IntStream.range(0, size)
                .mapToObj(server -> "n" + server + "=" + url(size + server))
                .collect(Collectors.joining(","));
        for (int server = 0; server < size; server++) {
            limits.add(new ProcessConditions(conditions));
            List<String> command = new ArrayList<>(limits.getLast().prefix());
            command.addAll(List.of(
                    program.toString(),
                    "--name=n" + server,
                    "--data-dir=" + directory.resolve("n" + server),
                    "--listen-client-urls=" + url(server),
                    "--advertise-client-urls=" + url(server),
                    "--listen-peer-urls=" + url(size + server),
                    "--initial-advertise-peer-urls=" + url(size + server),
                    "--initial-cluster=" + cluster));
            servers.add(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("n" + server + ".log").toFile())
                    .start());
        }
        Awaitility.await("etcd; see the logs in " + directory)
                .atMost(Duration.ofMinutes(5))
                .failFast("a server has exited", () -> !servers.stream().allMatch(Process::isAlive))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    for (int server = 0; server < size; server++) {
                        put(server, "started", "yes");
                    }
                });
    }

    void put(int server, String key, String value) throws IOException, InterruptedException {
        post(server, "kv/put", new JSONObject().put("key", base64(key)).put("value", base64(value)));
    }

    long term() throws IOException, InterruptedException {
        return status().getLong("raftTerm");
    }

    String version() throws IOException, InterruptedException {
        return status().getString("version");
    }

    private JSONObject status() throws IOException, InterruptedException {
        return post(0, "maintenance/status", new JSONObject());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private JSONObject post(int server, String path, JSONObject body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(url(server) + "/v3/" + path))
                        .timeout(Duration.ofMinutes(1))
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("etcd responded with %d: %s".formatted(response.statusCode(), response.body()));
        }
        return new JSONObject(response.body());
    }

    @Override
    public void close() throws IOException {
        http.shutdownNow();
        servers.forEach(server -> server.destroyForcibly().onExit().join());
        for (ProcessConditions limit : limits) {
            limit.close();
        }
        ports.close();
    }
}
