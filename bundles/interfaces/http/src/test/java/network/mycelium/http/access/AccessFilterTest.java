package network.mycelium.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.http.TestWeb;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who reaches a servlet of any bundle, and how that servlet knows him.
class AccessFilterTest {
    @TempDir
    Path home;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-18T00:00:00Z"));
    private TestWeb web;

    /// Tells who asks.
    private static final class Who extends HttpServlet {
        private static final long serialVersionUID = 1;

        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getWriter()
                    .printf(
                            "%s %s %s",
                            request.getRemoteUser(),
                            request.isUserInRole("standard"),
                            request.isUserInRole("nonsense"));
        }
    }

    private final class TestClock extends Clock {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now.get();
        }
    }

    @BeforeEach
    void serve() throws Exception {
        web = new TestWeb(home, new TestClock(), 128);
        web.serve("/api/v1/weather/*", new Who());
        web.serve("/page", new Who());
        web.serve("/metrics", new Who());
    }

    @AfterEach
    void end() throws Exception {
        web.close();
    }

    private int open(String path) throws Exception {
        return Integer.parseInt(
                web.raw("GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".formatted(path))
                        .substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length()));
    }

    @Test
    void a_servlet_knows_its_caller_by_the_token() throws Exception {
        String reader = web.token("reader", Access.READ_ONLY);
        String operator = web.token("operator", Access.FULL);
        assertThat(web.get("/api/v1/weather/today", reader).body()).isEqualTo("reader false false");
        assertThat(web.get("/api/v1/weather/today", operator).body()).isEqualTo("operator true false");
        assertThat(web.post("/api/v1/weather/today", reader, "").statusCode()).isEqualTo(403);
        assertThat(web.post("/api/v1/weather/today", operator, "").statusCode()).isEqualTo(200);
    }

    @Test
    void a_read_only_token_posts_to_the_paths_that_a_servlet_declares_as_reading() throws Exception {
        String reader = web.token("reader", Access.READ_ONLY);
        var search = web.serve("/api/v1/search/*", new Who(), "/api/v1/search/find", "/api/v1/weather/today");

        assertThat(web.post("/api/v1/search/find?q=1", reader, "").body()).isEqualTo("reader false false");
        assertThat(web.post("/api/v1/search/find", "wrong", "").statusCode()).isEqualTo(401);
        for (String other : new String[] {"search/add", "search/find/more", "search/find/../add", "weather/today"}) {
            assertThat(web.post("/api/v1/" + other, reader, "").statusCode())
                    .as(other)
                    .isEqualTo(403);
        }
        var delete = web.request("/api/v1/search/find", reader).DELETE().build();
        assertThat(web.client
                        .send(delete, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(403);

        search.unregister();
        assertThat(web.post("/api/v1/search/find", reader, "").statusCode()).isEqualTo(403);
    }

    @Test
    void a_sender_of_remote_write_is_told_to_retry_while_the_servlet_is_absent() throws Exception {
        String sender = web.token("sender", Access.STANDARD);

        assertThat(web.post("/api/v1/prometheus/write", sender, "").statusCode())
                .isEqualTo(503);
        assertThat(web.post("/api/v1/prometheus/write", "wrong", "").statusCode())
                .isEqualTo(401);
        assertThat(web.post("/api/v1/prometheus/other", sender, "").statusCode())
                .isEqualTo(404);

        web.serve("/api/v1/prometheus/*", new Who());
        assertThat(web.post("/api/v1/prometheus/write", sender, "").statusCode())
                .isEqualTo(200);
    }

    @Test
    void pages_are_open_and_the_api_and_metrics_are_not() throws Exception {
        assertThat(open("/page")).isEqualTo(200);
        assertThat(open("/metrics")).isEqualTo(401);
        assertThat(open("/api/v1/weather/today")).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//api/v1/weather/today",
                "/page/../api/v1/weather/today",
                "/page/%2e%2e/api/v1/weather/today",
                "/page/..%2fapi/v1/weather/today",
                "/page/..;/api/v1/weather/today",
                "/./api/v1/weather/today",
                "/%61pi/v1/weather/today",
                "/%2561pi/v1/weather/today",
                "/api;x=1/v1/weather/today",
                "/;x=1/api/v1/weather/today",
                "/api%2fv1/weather/today",
                "/page\\..\\api/v1/weather/today",
                "http://localhost/api/v1/weather/today",
                "http://localhost/%61pi/v1/weather/today",
                "/%6detrics",
                "/metrics;x=1",
                "/metrics/"
            })
    void no_way_to_write_a_path_leads_past_the_tokens(String path) throws Exception {
        assertThat(open(path)).isIn(400, 401);
    }

    @Test
    void a_token_ends_on_a_running_node() throws Exception {
        String token = web.tokens
                .make("short", Access.FULL, Optional.of(Duration.ofDays(1)))
                .secret();
        assertThat(web.get("/api/v1/weather/today", token).statusCode()).isEqualTo(200);
        now.updateAndGet(time -> time.plus(Duration.ofDays(1)));
        HttpResponse<String> refused = web.get("/api/v1/weather/today", token);
        assertThat(refused.statusCode()).isEqualTo(401);
        assertThat(refused.headers().firstValue("WWW-Authenticate")).hasValue("Bearer");
    }

    @Test
    void who_guesses_is_slowed_down_and_others_are_not() throws Exception {
        String right = web.token("right", Access.READ_ONLY);
        for (int i = 0; i < FailedAttempts.ALLOWED; i++) {
            assertThat(web.get("/metrics", "wrong" + i).statusCode()).isEqualTo(401);
        }
        HttpResponse<String> refused = web.get("/metrics", "wrong");
        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.headers().firstValueAsLong("Retry-After")).isPresent();
        assertThat(web.get("/metrics", right).statusCode()).isEqualTo(200);
    }

    @Test
    void a_servlet_that_goes_is_there_no_more() throws Exception {
        String reader = web.token("reader", Access.READ_ONLY);
        var gone = web.serve("/api/v1/gone", new Who());
        assertThat(web.get("/api/v1/gone", reader).statusCode()).isEqualTo(200);
        gone.unregister();
        assertThat(web.get("/api/v1/gone", reader).statusCode()).isEqualTo(404);
    }
}
