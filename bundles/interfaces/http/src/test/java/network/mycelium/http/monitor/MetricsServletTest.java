package network.mycelium.http.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import network.mycelium.http.TestWeb;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `/metrics` in the two formats that collectors ask for.
class MetricsServletTest {
    private static final String TEXT = """
            # HELP dials_total Connections that were tried.
            # TYPE dials_total counter
            dials_total{to="a"} 3
            # HELP threads Threads.
            # TYPE threads gauge
            threads 5
            """;

    @Test
    void who_asks_for_open_metrics_gets_it_and_others_the_format_of_prometheus(@TempDir Path home) throws Exception {
        try (var web = new TestWeb(home)) {
            var servlet = new MetricsServlet();
            web.serve("/metrics", servlet);
            String token = web.token("prometheus", Access.READ_ONLY);
            assertThat(web.get("/metrics", token).statusCode()).isEqualTo(503);
            HttpResponse<String> posted = web.post("/metrics", web.token("operator", Access.FULL), "{}");
            assertThat(posted.statusCode()).isEqualTo(405);
            assertThat(posted.headers().firstValue("Allow")).hasValue("GET, HEAD");

            servlet.metrics = out -> out.append(TEXT);
            HttpResponse<String> plain = web.get("/metrics", token);
            assertThat(plain.body()).isEqualTo(TEXT);
            assertThat(plain.headers().firstValue("Content-Type").orElseThrow())
                    .startsWith("text/plain; version=0.0.4");

            var request = web.request("/metrics", token)
                    .header("Accept", "application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5");
            HttpResponse<String> open = web.client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(open.headers().firstValue("Content-Type").orElseThrow())
                    .startsWith("application/openmetrics-text; version=1.0.0");
            assertThat(open.body())
                    .contains("# TYPE dials counter\ndials_total{to=\"a\"} 3\n", "# TYPE threads gauge")
                    .endsWith("# EOF\n");
        }
    }
}
