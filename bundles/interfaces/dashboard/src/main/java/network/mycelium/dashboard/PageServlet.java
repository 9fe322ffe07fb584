package network.mycelium.dashboard;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Component;

/// `/dashboard/`: the page and its assets. They are public, because they contain no data of the node. The policy lets
/// the page load only its own assets, call only its own node, and never parse text as HTML.
@Component(
        service = Servlet.class,
        property = {"osgi.http.whiteboard.servlet.pattern=/dashboard/*", "osgi.http.whiteboard.servlet.name=dashboard"})
public final class PageServlet extends HttpServlet {
    private static final long serialVersionUID = 1;
    static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
            + "require-trusted-types-for 'script'; trusted-types 'none'";
    private static final String PAGE = "/index.html";
    private static final Pattern PART = Pattern.compile("/(?:assets/)?[\\w-]+\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = request.getPathInfo();
        if (path == null) {
            // Relative asset URLs require the trailing slash.
            response.setStatus(HttpServletResponse.SC_MOVED_PERMANENTLY);
            response.setHeader("Location", request.getRequestURI() + "/");
            return;
        }
        String part = path.equals("/") ? PAGE : path;
        Matcher named = PART.matcher(part);
        try (InputStream in = named.matches() ? PageServlet.class.getResourceAsStream("page" + part) : null) {
            if (in == null) {
                missing(response, part);
                return;
            }
            response.setContentType(TYPES.get(named.group(1)));
            response.setHeader("Content-Security-Policy", POLICY);
            // An asset has the hash of its content in its name.
            response.setHeader("Cache-Control", part.equals(PAGE) ? "no-cache" : "public, max-age=31536000, immutable");
            in.transferTo(response.getOutputStream());
        }
    }

    private static void missing(HttpServletResponse response, String part) throws IOException {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        response.setContentType("text/plain; charset=utf-8");
        String text = part.equals(PAGE)
                ? "This build has no page: it was built without Node.js. `mycelium network status` shows the network."
                : "Asset not found. Reload the page.";
        response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }
}
