package network.mycelium.http.json;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/// Serves GET and HEAD, and refuses other methods with 405.
public abstract class ReadOnlyServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        switch (request.getMethod()) {
            case "GET", "HEAD" -> super.service(request, response);
            default -> {
                response.setHeader("Allow", "GET, HEAD");
                Replies.error(
                        response,
                        HttpServletResponse.SC_METHOD_NOT_ALLOWED,
                        "%s supports only GET and HEAD.".formatted(request.getRequestURI()));
            }
        }
    }
}
