package network.mycelium.telemetry.provider.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.provider.alert.PrometheusAlerts;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Serves Prometheus's API below `/api/v1/prometheus/`. Clients such as Grafana append `/api/v1/` to their URL, so
/// each route is also there.
@Component(
        service = Servlet.class,
        property = {
            "osgi.http.whiteboard.servlet.pattern=/api/v1/prometheus/*",
            "osgi.http.whiteboard.servlet.name=prometheus",
            PrometheusServlet.READING + "query",
            PrometheusServlet.READING + "query_range",
            PrometheusServlet.READING + "query_exemplars",
            PrometheusServlet.READING + "series",
            PrometheusServlet.READING + "labels",
            PrometheusServlet.READING + "api/v1/query",
            PrometheusServlet.READING + "api/v1/query_range",
            PrometheusServlet.READING + "api/v1/query_exemplars",
            PrometheusServlet.READING + "api/v1/series",
            PrometheusServlet.READING + "api/v1/labels"
        })
public final class PrometheusServlet extends HttpServlet {
    /// Lets a read-only token POST to a route.
    static final String READING = "mycelium.http.reading=/api/v1/prometheus/";

    static final int MAX_FORM = 256 << 10;
    private static final long serialVersionUID = 1;
    private static final Logger LOG = System.getLogger(PrometheusServlet.class.getName());
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(30);

    private final transient TimeSeries series;
    private final transient RequestSlots queries = new RequestSlots(3, QUEUE_TIMEOUT);
    private final transient RequestSlots writes = new RequestSlots(3, QUEUE_TIMEOUT);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    transient volatile PrometheusAlerts alerts;

    @Activate
    public PrometheusServlet(@Reference TimeSeries series) {
        this.series = series;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) {
        String route = Objects.requireNonNullElse(request.getPathInfo(), "").replaceFirst("^/(api/v1/)?", "");
        try {
            serve(route, request, response);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the client left during a request", e);
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        }
    }

    private void serve(String route, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        boolean writing = route.equals("write");
        try {
            List<String> methods = writing ? List.of("POST") : List.of("GET", "HEAD", "POST");
            if (!methods.contains(request.getMethod())) {
                response.setHeader("Allow", String.join(", ", methods));
                throw new RequestRefusal(405, "This route takes " + String.join(", ", methods) + ".");
            }
            if (writing) {
                write(request);
                response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            } else {
                query(route, parameters(request), response);
            }
        } catch (RequestRefusal refusal) {
            if (refusal.status != 400 && refusal.status != 422) {
                // The body may be unread.
                response.setHeader("Connection", "close");
            }
            response.setStatus(refusal.status);
            // A sender logs the first line of the body.
            response.setContentType(writing ? "text/plain;charset=utf-8" : "application/json");
            response.getOutputStream().write((writing ? refusal.getMessage() : Answer.error(refusal)).getBytes(UTF_8));
        }
    }

    private void write(HttpServletRequest request) throws IOException, InterruptedException {
        RemoteWrite.checkFormat(request.getContentType(), request.getHeader("Content-Encoding"));
        try (var _ = writes.take()) {
            new RemoteWrite(series).store(body(request, RemoteWrite.MAX_COMPRESSED));
        }
    }

    private static Parameters parameters(HttpServletRequest request) throws IOException {
        String form = request.getMethod().equals("POST") ? new String(body(request, MAX_FORM), UTF_8) : "";
        String type = Objects.requireNonNullElse(request.getContentType(), "").toLowerCase(Locale.ROOT);
        if (!form.isEmpty() && !type.startsWith("application/x-www-form-urlencoded")) {
            throw new RequestRefusal(415, "Send the parameters as application/x-www-form-urlencoded.");
        }
        return new Parameters(form + "&" + Objects.requireNonNullElse(request.getQueryString(), ""));
    }

    private static byte[] body(HttpServletRequest request, int limit) throws IOException {
        if (request.getContentLengthLong() <= limit) {
            byte[] body = request.getInputStream().readNBytes(limit + 1);
            if (body.length <= limit) {
                return body;
            }
        }
        throw new RequestRefusal(413, "The body exceeds the limit of %s KiB.".formatted(limit >> 10));
    }

    private void query(String route, Parameters parameters, HttpServletResponse response)
            throws IOException, InterruptedException {
        Optional<Long> timeout = parameters.duration("timeout");
        var api = new QueryApi(series, Optional.ofNullable(alerts), parameters, System.currentTimeMillis());
        try (RequestSlots.Slot slot = queries.take()) {
            Answer answer =
                    timeout.isEmpty() ? api.answer(route) : within(timeout.get(), slot, () -> api.answer(route));
            response.setContentType("application/json");
            Writer out = new BufferedWriter(new OutputStreamWriter(response.getOutputStream(), UTF_8));
            answer.write(out);
            out.flush();
        }
    }

    /// Stops waiting after the client's timeout. The query keeps its slot until it ends, at the node's own time limit.
    private static Answer within(long millis, RequestSlots.Slot slot, Supplier<Answer> query)
            throws InterruptedException {
        slot.share();
        var task = new FutureTask<>(() -> {
            try (slot) {
                return query.get();
            }
        });
        Thread.ofVirtual().name("prometheus query").start(task);
        try {
            return task.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            String message = "The query exceeds the request's timeout of %s s.".formatted(PromQl.number(millis / 1e3));
            throw RequestRefusal.of(new QueryException(Kind.TIMEOUT, message, e));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }
}
