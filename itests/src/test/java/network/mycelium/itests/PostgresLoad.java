package network.mycelium.itests;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import network.mycelium.testkit.hosts.Host;

/// Commits one row after the other with psql, and remembers those that the server acknowledged.
final class PostgresLoad implements AutoCloseable {
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private final InetSocketAddress server;
    private final Set<String> committed = ConcurrentHashMap.newKeySet();
    private final Thread thread;
    private volatile Host host;
    private volatile Process client;
    private volatile boolean closed;
    private long next;

    PostgresLoad(Host host, InetSocketAddress server) throws IOException {
        this.host = host;
        this.server = server;
        await().atMost(LONGEST)
                .until(() -> query("create table if not exists numbers (n bigint primary key, filler text); select 1")
                        .contains("1"));
        this.thread = Thread.ofPlatform().daemon().start(this::run);
    }

    /// Continues from another host.
    void moveTo(Host other) {
        host = other;
        reconnect();
    }

    /// A connection to a host that has lost power may hang for minutes.
    void reconnect() {
        Process last = client;
        if (last != null) {
            last.destroyForcibly();
        }
    }

    private List<String> psql(String... more) {
        String target = "host=%s port=%d user=postgres password=change-me connect_timeout=5"
                .formatted(server.getHostString(), server.getPort());
        return Stream.concat(Stream.of("psql", "-qAtX", "-v", "ON_ERROR_STOP=1", target), Stream.of(more))
                .toList();
    }

    String query(String sql) throws IOException {
        return host.run(psql("-c", sql).toArray(String[]::new));
    }

    private void run() {
        while (!closed) {
            try {
                client = new ProcessBuilder(Stream.concat(host.prefix().stream(), psql().stream())
                                .toList())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                commit(client);
            } catch (IOException _) {
                // The server is failing over.
            }
            reconnect();
            LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
        }
    }

    private void commit(Process psql) throws IOException {
        try (var in = psql.outputWriter(StandardCharsets.UTF_8);
                var out = psql.inputReader(StandardCharsets.UTF_8)) {
            while (!closed) {
                String number = Long.toString(++next);
                in.write("insert into numbers values (%s, repeat('x', 500));\n\\echo %1$s\n".formatted(number));
                in.flush();
                if (!number.equals(out.readLine())) {
                    return;
                }
                committed.add(number);
            }
        }
    }

    void awaitCommits(int more) {
        int before = committed.size();
        await().atMost(LONGEST).until(() -> committed.size() >= before + more);
    }

    /// The acknowledged rows that the server lacks.
    Set<String> missing() {
        Set<String> missing = new HashSet<>(committed);
        await().atMost(LONGEST)
                .until(() -> query("select n from numbers"), rows -> !rows.isEmpty())
                .lines()
                .forEach(missing::remove);
        return missing;
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        reconnect();
        thread.join();
    }
}
