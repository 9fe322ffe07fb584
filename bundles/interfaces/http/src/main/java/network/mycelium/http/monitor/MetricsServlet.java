package network.mycelium.http.monitor;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.http.json.ReadOnlyServlet;
import network.mycelium.http.json.Replies;
import network.mycelium.node.metrics.NodeMetrics;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `/metrics`: what all bundles count, in the text format of Prometheus, or in that of
/// [OpenMetrics 1.0](https://github.com/prometheus/OpenMetrics/blob/v1.0.0/specification/OpenMetrics.md) for who asks
/// for it.
@Component(
        service = Servlet.class,
        property = {"osgi.http.whiteboard.servlet.pattern=/metrics", "osgi.http.whiteboard.servlet.name=metrics"})
public final class MetricsServlet extends ReadOnlyServlet {
    private static final long serialVersionUID = 1;
    private static final String OPEN_METRICS = "application/openmetrics-text";
    /// A counter is described without the end of its name there.
    private static final Pattern COUNTER = Pattern.compile("(?m)^# HELP (\\w+)_total (.*)\n# TYPE \\1_total counter$");

    // The API is there without the bundle that gathers them.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    transient volatile NodeMetrics metrics;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        NodeMetrics gathered = metrics;
        if (gathered == null) {
            Replies.error(
                    response,
                    HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                    "No bundle provides metrics on this node. See `node health`.");
            return;
        }
        var text = new StringBuilder();
        gathered.write(text);
        if (Optional.ofNullable(request.getHeader("Accept")).orElse("").contains(OPEN_METRICS)) {
            String open = COUNTER.matcher(text).replaceAll("# HELP $1 $2\n# TYPE $1 counter") + "# EOF\n";
            Replies.write(response, HttpServletResponse.SC_OK, OPEN_METRICS + "; version=1.0.0; charset=utf-8", open);
        } else {
            Replies.write(response, HttpServletResponse.SC_OK, NodeMetrics.MEDIA_TYPE, text.toString());
        }
    }
}
