package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A version whose bundles are ready, and that fails a directive's check or damages its node, stops at the canary.
@Tag("bundles")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DirectiveChecksIT {
    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static List<NodeProcess> all;
    private static NodeProcess founder;

    @BeforeAll
    static void start() throws Exception {
        network = new TestNetwork(temp);
        all = network.network(2);
        founder = all.getFirst();
        network.publish(founder, TestNetwork.weather("1.0.0"));
    }

    @AfterAll
    static void stop() throws Exception {
        network.close();
    }

    private static void awaitDifference(String... parts) {
        founder.await("the status of weather")
                .untilAsserted(() -> assertThat(rows(founder, "network", "status"))
                        .filteredOn(row -> row.getString("component").equals("weather"))
                        .hasSize(all.size())
                        .allSatisfy(
                                row -> assertThat(row.getString("difference")).contains(parts)));
    }

    private static void rollOut(String version, String... options) {
        TestNetwork.direct(founder, "weather@1.0.0");
        TestNetwork.awaitVersion(all, "1.0.0");
        TestNetwork.direct(
                founder,
                Stream.concat(Stream.of("weather@" + version, "--from", "1.0.0", "--window", "1"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static void assertOnlyTheCanaryTried(String version) throws IOException {
        TestNetwork.awaitVersion(all, "1.0.0");
        long tried = 0;
        for (NodeProcess node : all) {
            tried += node.send("component", "history", "weather").ok().out().contains(version) ? 1 : 0;
        }
        assertThat(tried).isEqualTo(1);
    }

    @Test
    void a_version_spreads_only_if_its_checks_pass() throws Exception {
        network.publish(founder, TestNetwork.weather("1.1.0"));
        network.publish(founder, TestNetwork.weather("1.2.0"));
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/well") ? 200 : 503, -1);
            exchange.close();
        });
        server.start();
        try {
            String port = Integer.toString(server.getAddress().getPort());
            rollOut("1.1.0", "--check", "http://127.0.0.1:" + port + "/ill", "--check-grace", "1s");
            awaitDifference("/ill failed", "got status 503");
            assertOnlyTheCanaryTried("1.1.0");

            rollOut(
                    "1.2.0",
                    "--order",
                    "stop-first",
                    "--check",
                    "http://localhost:" + port + "/well",
                    "--check",
                    "tcp:" + port,
                    "--check",
                    "command:component info weather");
            TestNetwork.awaitVersion(all, "1.2.0");
            assertThat(founder.send("network", "export").ok().out()).contains("stop-first", "tcp:" + port);
        } finally {
            TestNetwork.direct(founder, "weather@1.0.0");
            server.stop(0);
        }
    }

    @Test
    void a_check_runs_no_command_that_changes_the_node() throws Exception {
        TestNetwork.direct(founder, "weather@1.0.0", "--check", "command:component pin weather", "--check-grace", "1s");

        awaitDifference("failed", "has read-only access");
        assertThat(founder.send("component", "why", "weather").ok().out()).doesNotContain("pinned");
    }

    @Test
    void a_version_that_stops_the_shell_is_taken_back() throws Exception {
        String shell = """
                for (org.osgi.framework.Bundle bundle : context.getBundles()) {
                    if (bundle.getSymbolicName().equals("org.apache.felix.gogo.runtime")) { bundle.%s(); }
                }""";
        network.publish(
                founder, TestNetwork.weather("2.0.0").activator(shell.formatted("stop"), shell.formatted("start")));

        rollOut("2.0.0");

        awaitDifference("can still be managed failed", "the shell does not run");
        assertOnlyTheCanaryTried("2.0.0");
    }
}
