package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.itests.HttpAccess;
import network.mycelium.itests.PushedSamples;
import network.mycelium.testkit.hosts.Door;
import org.json.JSONObject;

/// Samples that each node in turn receives by remote write. A node acknowledges them when they are on its own disk.
final class Samples implements Workload {
    private static final int HTTP_PORT = 8680;

    private final Cluster cluster;
    private final Map<Integer, String> tokens = new ConcurrentHashMap<>();

    Samples(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return "series";
    }

    @Override
    public void deploy() {
        // The components are all that it needs.
    }

    @Override
    public OptionalInt write(long number) throws Exception {
        int host = cluster.connected(number);
        // After a failure the token is replaced, because it may have been lost with its disk.
        String token = tokens.remove(host);
        if (token == null) {
            token = new JSONObject(
                            cluster.query(host, "http", "token", "new", "n" + number, "--access=standard", "--json"))
                    .getString("token");
        }
        try (var door = new Door(cluster.network.host(host), HTTP_PORT)) {
            var http = new HttpAccess(URI.create("http://127.0.0.1:" + door.port()), token);
            PushedSamples.push(
                    http, System.currentTimeMillis(), new double[] {(double) number}, "__name__", "soak_number");
        }
        tokens.put(host, token);
        return OptionalInt.of(host);
    }

    @Override
    public Set<Long> read() throws IOException {
        var result = new JSONObject(cluster.query(FOUNDER, "metrics", "query", "soak_number[1d]", "--json"));
        Set<Long> numbers = new HashSet<>();
        for (Object series : result.getJSONArray("series")) {
            ((JSONObject) series).getJSONArray("values").forEach(value -> numbers.add(((Number) value).longValue()));
        }
        return numbers;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(5);
    }

    @Override
    public boolean isEventuallyConsistent() {
        return true;
    }
}
