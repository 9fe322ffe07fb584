package network.mycelium.telemetry.provider.collect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.UsageException;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.Series;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Scrapes a server on loopback that sends exactly the given bytes.
class ScrapeTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";

    private interface Response {
        void write(Socket client) throws IOException;
    }

    private final MemoryTimeSeries series = new MemoryTimeSeries();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile Response response;
    private ServerSocket server;
    private String address;
    private TestStores stores;
    private ScrapeTargets targets;
    private long time;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
        address = "127.0.0.1:" + server.getLocalPort();
        Thread.ofVirtual().start(this::serve);
        send(OK + "\r\nx 1\n");
        stores = TestStores.in(directory, "telemetry");
        targets = activated();
    }

    private ScrapeTargets activated() {
        var started = new ScrapeTargets(series, stores.stores(), () -> "elm");
        started.activate();
        return started;
    }

    @AfterEach
    void stop() throws Exception {
        targets.deactivate();
        stores.close();
        server.close();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                var head = new StringBuilder();
                for (int c = 0; c >= 0 && head.indexOf("\r\n\r\n") < 0; head.append((char) c)) {
                    c = client.getInputStream().read();
                }
                requests.incrementAndGet();
                response.write(client);
            } catch (IOException _) {
                // The client has given up, as some tests expect, or the test has ended.
            }
        }
    }

    private void send(String text) {
        response = client -> client.getOutputStream().write(text.getBytes(UTF_8));
    }

    private void sendPacked(String line, int count) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.write((OK + "Content-Encoding: gzip\r\n\r\n").getBytes(UTF_8));
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(line.repeat(count).getBytes(UTF_8));
        }
        response = client -> bytes.writeTo(client.getOutputStream());
    }

    private Scraper scraper(Duration timeout) {
        return new Scraper(new ScrapeTarget("db", ScrapeTarget.url(address), "db", timeout, timeout, 10), series);
    }

    private String scrape(Scraper scraper) throws InterruptedException {
        time += 10_000;
        scraper.scrape(time, "elm");
        return scraper.last().orElseThrow().problem();
    }

    private List<Series> query(String expression) {
        return series.query(expression, time, QueryScope.NODE).series();
    }

    private TestCommands.Answer run(String... words) {
        return new TestCommands(new ScrapeCommands(targets))
                .run(Stream.concat(Stream.of("metrics", "scrape"), Stream.of(words))
                        .toArray(String[]::new));
    }

    @Test
    void samples_get_job_instance_and_node_and_the_exporter_cannot_forge_them() throws Exception {
        sendPacked("x{node=\"oak\",job=\"other\"} 7\nup 0\n", 1);
        scrape(scraper(Duration.ofMinutes(1)));
        assertThat(query("x == 7"))
                .extracting(Series::labels)
                .containsExactly(Labels.of("__name__", "x", "job", "db", "instance", address, "node", "elm")
                        .with("exported_node", "oak")
                        .with("exported_job", "other"));
        assertThat(query("up == 1")).hasSize(1);
    }

    @Test
    void a_failed_scrape_names_its_reason_stores_nothing_and_ends_the_series() throws Exception {
        Scraper scraper = scraper(Duration.ofMinutes(1));
        for (List<String> fault : List.of(
                List.of("HTTP/1.1 500 Error\r\n\r\nx 2\n", "HTTP status 500"),
                List.of(OK + "\r\nx 2\n<html> x\n", "line 2"),
                List.of(OK + "Content-Length: 9\r\n\r\nx 2", "(incomplete|Premature EOF)"),
                List.of(OK + "Content-Encoding: gzip\r\n\r\nx 2\n", "GZIP"),
                List.of(OK + "\r\n" + "x 2\n".repeat(11), "limit of 10 samples; raise --max-samples"),
                List.of("", "end of file"))) {
            send(OK + "\r\nx 1\n");
            assertThat(scrape(scraper)).isEmpty();
            assertThat(query("x == 1")).hasSize(1);
            send(fault.getFirst());
            assertThat(scrape(scraper)).containsPattern(fault.getLast());
            assertThat(query("x")).isEmpty();
            assertThat(query("up == 0")).hasSize(1);
        }
    }

    @Test
    void a_redirect_is_not_followed() throws Exception {
        send("HTTP/1.1 302 Found\r\nLocation: http://" + address + "/other\r\n\r\n");
        assertThat(scrape(scraper(Duration.ofMinutes(1)))).contains("redirects are not followed");
        assertThat(requests).hasValue(1);
    }

    @Test
    void a_response_that_unpacks_beyond_the_limit_is_refused() throws Exception {
        sendPacked("#" + " ".repeat(1022) + "\n", 1024 * ExporterRequest.MAX_MIB + 1);
        assertThat(scrape(scraper(Duration.ofMinutes(1)))).contains("limit of 16 MiB");
    }

    @Test
    void an_exporter_that_hangs_in_its_headers_or_its_body_times_out() throws Exception {
        for (String start : List.of(OK, OK + "\r\nx 1\n")) {
            response = client -> {
                client.getOutputStream().write(start.getBytes(UTF_8));
                client.getInputStream().readAllBytes();
            };
            assertThat(scrape(scraper(Duration.ofMillis(200)))).contains("timeout of 200 ms");
            assertThat(query("x")).isEmpty();
        }
    }

    @Test
    void exporters_survive_a_restart_and_a_removal_ends_their_series() throws Exception {
        assertThat(run("add", "db", address, "--interval", "1h", "--json").out())
                .contains("\"state\":\"up\"", address + "/metrics");
        assertThat(run("add", "twin", address, "--job", "db").err()).contains("same job and instance");
        assertThat(run("add", "db", address, "--interval", "2h").out()).contains("7200", "up");
        assertThat(run("add", "gone", address, "--interval", "1h").exit()).isZero();
        assertThat(run("remove", "gone").exit()).isZero();
        assertThat(series.samples().stream()
                        .filter(sample -> sample.labels().get("job").equals("gone") && Sample.isStale(sample.value())))
                .hasSize(4);
        assertThat(run("remove", "gone").err()).startsWith("This node scrapes no exporter \"gone\"");

        targets.deactivate();
        targets = activated();
        assertThat(run("list").out()).contains("db", "7200").doesNotContain("gone");
    }

    @Test
    void invalid_targets_are_refused_without_a_request_and_only_operators_add_any() {
        for (String url : List.of("file:///none", "ftp://" + address, "http://", "a b", "http://ada:pw7@" + address)) {
            TestCommands.Answer answer = run("add", "db", url);
            assertThat(answer.exit()).as(url).isEqualTo(UsageException.EXIT);
            assertThat(answer.err()).doesNotContain("pw7");
        }
        assertThat(run("add", "a b", address).err()).contains("Invalid name");
        assertThat(run("add", "db", address, "--timeout", "1m").err()).contains("longer than the interval");
        assertThat(requests).hasValue(0);
        assertThat(targets.all()).isEmpty();
        assertThat(new TestCommands(new ScrapeCommands(targets))
                        .command("scrape")
                        .access())
                .isEqualTo(Access.FULL);
    }

    @Test
    void an_unreadable_list_is_a_health_problem_until_an_exporter_is_added() throws Exception {
        new SavedValue(stores.stores(), "scrape-targets", true).write(new byte[] {-1});
        targets = activated();
        assertThat(targets.look().problems()).hasSize(1);
        run("add", "db", address, "--interval", "1h");
        assertThat(targets.look().problems()).isEmpty();
    }
}
