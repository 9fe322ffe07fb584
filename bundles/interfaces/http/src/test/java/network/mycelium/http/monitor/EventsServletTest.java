package network.mycelium.http.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.http.TestRunner;
import network.mycelium.http.TestWeb;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRunner.Answer;
import network.mycelium.node.event.NodeEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Server-sent events: who reads gets what changes, from where he was.
class EventsServletTest {
    private static final String WELL = "[{\"check\":\"heap\",\"well\":true}]";

    @TempDir
    Path home;

    private final EventLog log = new EventLog();
    private final AtomicReference<Answer> health = new AtomicReference<>(TestRunner.answer(0, WELL));
    private TestWeb web;
    private EventsServlet servlet;
    private String token;

    @BeforeEach
    void serve() throws Exception {
        web = new TestWeb(home);
        var runner = new TestRunner(words -> health.get());
        servlet = new EventsServlet(log, web.tokens, new Health(runner, System::nanoTime), Duration.ofMillis(100));
        web.serve("/api/v1/events", servlet);
        token = web.token("reader", Access.READ_ONLY);
    }

    @AfterEach
    void end() throws Exception {
        servlet.close();
        web.close();
    }

    private void tell(String kind, int number) {
        log.happened(NodeEvent.now(kind, Map.of("number", number)));
    }

    /// One who reads, a field after the other.
    private final class Reader implements AutoCloseable {
        private final BufferedReader lines;
        private String id;

        Reader(String query, String lastId) throws Exception {
            HttpRequest.Builder request = web.request("/api/v1/events" + query, token);
            if (lastId != null) {
                request.header("Last-Event-ID", lastId);
            }
            var response = web.stream(request.build());
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.headers().firstValue("Content-Type")).hasValue("text/event-stream;charset=utf-8");
            lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
            if (lastId == null) {
                // That of the beginning, without an event.
                id = lines.readLine().substring("id: ".length());
            }
        }

        /// Kind and data of the next event.
        String next() throws IOException {
            String kind = "";
            for (String line; (line = lines.readLine()) != null; ) {
                if (line.startsWith("id: ")) {
                    id = line.substring("id: ".length());
                } else if (line.startsWith("event: ")) {
                    kind = line.substring("event: ".length());
                } else if (line.startsWith("data: ")) {
                    return kind + " " + line.replaceAll("data: |\"time\":\"[^\"]*\",?", "");
                }
            }
            return "end";
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }

    @Test
    void events_come_as_they_happen_of_the_kinds_that_are_wanted() throws Exception {
        try (var all = new Reader("", null);
                var some = new Reader("?kind=member&kind=health", null)) {
            tell("component", 1);
            tell("member", 2);
            assertThat(all.next()).isEqualTo("component {\"number\":1}");
            assertThat(all.next()).isEqualTo("member {\"number\":2}");
            assertThat(some.next()).isEqualTo("member {\"number\":2}");
        }
    }

    @Test
    void who_comes_back_goes_on_where_he_was() throws Exception {
        String id;
        try (var reader = new Reader("", null)) {
            tell("a", 1);
            assertThat(reader.next()).isEqualTo("a {\"number\":1}");
            id = reader.id;
        }
        tell("a", 2);
        try (var reader = new Reader("", id)) {
            assertThat(reader.next()).isEqualTo("a {\"number\":2}");
        }
    }

    @Test
    void who_missed_some_is_told() throws Exception {
        String first;
        try (var reader = new Reader("", null)) {
            first = reader.id;
        }
        for (int i = 1; i < EventLog.MAX_EVENTS + 10; i++) {
            tell("a", i);
        }
        for (String id : List.of(first, "another-5", "nonsense")) {
            try (var reader = new Reader("", id)) {
                assertThat(reader.next()).startsWith("lost {\"error\"");
            }
        }
    }

    @Test
    void changes_of_health_are_events_while_somebody_reads() throws Exception {
        health.set(TestRunner.answer(
                1, "[{\"check\":\"heap\",\"well\":false,\"problem\":\"full\",\"do\":\"more\",\"detail\":\"9\"}]"));
        try (var reader = new Reader("", null)) {
            assertThat(reader.next())
                    .contains("\"well\":false", "\"problem\":\"full\"")
                    .startsWith("health ");
            health.set(TestRunner.answer(0, WELL));
            assertThat(reader.next()).isEqualTo("health {\"well\":true,\"problems\":[]}");
        }
    }

    @Test
    void a_stream_ends_with_its_token() throws Exception {
        try (var reader = new Reader("", null)) {
            web.tokens.revoke("reader");
            tell("a", 1);
            assertThat(reader.next()).isEqualTo("end");
        }
    }

    @Test
    void a_reader_who_takes_nothing_keeps_nothing_from_others() throws Exception {
        String request = "GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n";
        try (Socket stuck = web.connect(request.formatted(token));
                var reader = new Reader("", null)) {
            for (int i = 0; i < 3000; i++) {
                log.happened(NodeEvent.now("large", Map.of("text", "x".repeat(10_000))));
            }
            tell("last", 1);
            String event;
            do {
                event = reader.next();
            } while (!event.startsWith("last"));
            assertThat(stuck.isConnected()).isTrue();
        }
    }

    @Test
    void readers_are_bounded_for_a_token() throws Exception {
        List<Reader> readers = new ArrayList<>();
        for (int i = 0; i < EventsServlet.READERS_PER_TOKEN; i++) {
            readers.add(new Reader("", null));
        }
        HttpResponse<String> refused = web.get("/api/v1/events", token);
        assertThat(refused.statusCode()).isEqualTo(429);
        for (Reader reader : readers) {
            reader.close();
        }
        // Who is gone is noticed when he is written to.
        await().until(() -> {
            tell("a", 1);
            try (var response =
                    web.stream(web.request("/api/v1/events", token).build()).body()) {
                return response.read() == 'i';
            }
        });
    }

    @Test
    void who_only_asks_for_the_headers_is_done_at_once() throws Exception {
        var head = web.request("/api/v1/events", token).method("HEAD", HttpRequest.BodyPublishers.noBody());
        assertThat(web.client
                        .send(head.build(), HttpResponse.BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(200);
    }
}
