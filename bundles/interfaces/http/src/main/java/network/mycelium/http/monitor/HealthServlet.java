package network.mycelium.http.monitor;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import network.mycelium.http.json.ReadOnlyServlet;
import network.mycelium.http.json.Replies;
import network.mycelium.node.command.Json;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `/healthz`, for everybody: 200 if this node is well, 503 if not, and nothing else; `/api/v1/health` says what is
/// wrong.
@Component(
        service = Servlet.class,
        property = {"osgi.http.whiteboard.servlet.pattern=/healthz", "osgi.http.whiteboard.servlet.name=healthz"})
public final class HealthServlet extends ReadOnlyServlet {
    private static final long serialVersionUID = 1;

    private final transient Health health;

    @Activate
    public HealthServlet(@Reference Health health) {
        this.health = health;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        boolean well = health.look().well();
        Replies.json(
                response,
                well ? HttpServletResponse.SC_OK : HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                Json.write(Map.of("well", well)));
    }
}
