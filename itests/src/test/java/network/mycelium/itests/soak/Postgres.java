package network.mycelium.itests.soak;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// PostgreSQL on a replicated volume. A write is a committed row.
final class Postgres extends StatefulService {
    private static final int PORT = 5432;
    private static final String STARTING = "57P03";

    /// Null between a failure and the next write.
    private volatile Connection session;

    Postgres(Cluster cluster) {
        super(cluster, "db", "data:/data:replicated,size=1G");
    }

    @Override
    List<String> options() {
        return List.of("--image", "postgres", "--publish", PORT + ":5432");
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(200);
    }

    @Override
    public void deploy() throws IOException {
        super.deploy();
        cluster.await("PostgreSQL").until(() -> {
            execute(entry(), "create table if not exists numbers (n bigint primary key, filler text)");
            return true;
        });
    }

    private Connection connect(int host) throws IOException {
        String address = cluster.network.host(host).address();
        String url =
                "jdbc:postgresql://%s:%d/postgres?user=postgres&sslmode=disable&connectTimeout=%3$d&socketTimeout=%3$d"
                        .formatted(
                                address.contains(":") ? "[" + address + "]" : address,
                                PORT,
                                Cluster.REQUEST.toSeconds());
        return cluster.outside.call(() -> DriverManager.getConnection(url));
    }

    private void execute(int host, String sql) throws IOException {
        try (Connection connection = connect(host);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void probe(int host) throws IOException {
        try {
            connect(host).close();
        } catch (SQLException e) {
            throw new IOException(e);
        } catch (IOException e) {
            // A server that replays its log responds, and says so itself.
            if (!(e.getCause() instanceof SQLException refusal && STARTING.equals(refusal.getSQLState()))) {
                throw e;
            }
        }
    }

    @Override
    void write(int host, long number) throws IOException {
        Connection connection = session == null ? connect(host) : session;
        session = null;
        try (var insert = connection.prepareStatement("insert into numbers values (?, repeat('x', 500))")) {
            insert.setLong(1, number);
            insert.executeUpdate();
        } catch (SQLException e) {
            try (connection) {
                throw new IOException(e);
            } catch (SQLException closing) {
                throw new IOException(closing);
            }
        }
        session = connection;
    }

    @Override
    public Set<Long> read() throws IOException, SQLException {
        Set<Long> numbers = new HashSet<>();
        try (Connection connection = connect(entry());
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select n from numbers")) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }
}
