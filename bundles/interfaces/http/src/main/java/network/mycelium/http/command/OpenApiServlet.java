package network.mycelium.http.command;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import network.mycelium.http.json.ReadOnlyServlet;
import network.mycelium.http.json.Replies;
import network.mycelium.node.command.CommandRunner;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `/api/v1/openapi.json`: what the API has to offer at this moment.
@Component(
        service = Servlet.class,
        property = {
            "osgi.http.whiteboard.servlet.pattern=/api/v1/openapi.json",
            "osgi.http.whiteboard.servlet.name=openapi"
        })
public final class OpenApiServlet extends ReadOnlyServlet {
    private static final long serialVersionUID = 1;

    private final transient CommandRunner runner;
    private final transient OpenApi description;

    @Activate
    public OpenApiServlet(BundleContext context, @Reference CommandRunner runner) {
        this.runner = runner;
        this.description = new OpenApi(
                new CommandRoutes(), context.getBundle().getVersion().toString());
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Replies.json(response, HttpServletResponse.SC_OK, description.describe(runner.commands()));
    }
}
