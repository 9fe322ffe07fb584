package network.mycelium.itests.soak;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.TestBundle;

/// Runs the commands that an operator needs during a fault. `node stop` is an event of its own.
final class ControlCheck {
    private static final List<List<String>> QUERIES =
            List.of(List.of("node", "status"), List.of("network", "status"), List.of("node", "log"));

    private final Cluster cluster;
    private final Report report;
    private final Path repository;

    ControlCheck(Cluster cluster, Report report) throws IOException {
        this.cluster = cluster;
        this.report = report;
        this.repository = cluster.temp.resolve("gauges");
        String key = repository + ".pem";
        cluster.operate(Schedule.FOUNDER, "repo", "keygen", key);
        for (String version : List.of("1.0.0", "1.1.0")) {
            Path jar =
                    TestBundle.named("test.gauge", version).component("gauge").write(cluster.temp);
            cluster.operate(Schedule.FOUNDER, "repo", "publish", repository.toString(), jar.toString(), "--key", key);
        }
    }

    void checkQueries() {
        for (int host : cluster.running()) {
            try {
                for (List<String> query : QUERIES) {
                    cluster.query(host, query.toArray(String[]::new));
                }
            } catch (IOException e) {
                report.violated(Statement.OPERATOR_KEEPS_CONTROL, cluster.name(host) + ": " + e.getMessage());
            }
        }
    }

    /// Updates a component of one node, and rolls it back.
    void checkRollback(int host) {
        try {
            if (versions(host).isEmpty()) {
                cluster.operate(host, "repo", "add", repository.toString(), "--unsigned");
                cluster.operate(host, "component", "load", "gauge@1.0.0");
            }
            cluster.operate(host, "component", "update", "gauge@1.1.0");
            cluster.operate(host, "component", "rollback", "gauge");
            List<String> versions = versions(host);
            if (!versions.equals(List.of("1.0.0"))) {
                throw new IOException("after the rollback to 1.0.0, it has " + versions);
            }
        } catch (IOException e) {
            report.violated(Statement.OPERATOR_KEEPS_CONTROL, cluster.name(host) + ": " + e.getMessage());
        }
    }

    private List<String> versions(int host) throws IOException {
        return cluster.rows(host, "component", "list").stream()
                .filter(row -> row.getString("name").equals("gauge"))
                .map(row -> row.getString("version"))
                .toList();
    }
}
