package network.mycelium.http.server;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.List;

/// Answers 503 instead of 404 at paths whose clients discard their data after a 4xx status. A servlet is absent for a
/// moment whenever the node starts, or its component is updated or reconfigured.
final class RetryWhileAbsent extends HttpFilter {
    /// Prometheus's remote write.
    static final List<String> PATHS = List.of("/api/v1/prometheus/write", "/api/v1/prometheus/api/v1/write");

    private static final long serialVersionUID = 1;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(request, new HttpServletResponseWrapper(response) {
            @Override
            public void setStatus(int status) {
                super.setStatus(retryable(status));
            }

            @Override
            public void sendError(int status) throws IOException {
                super.sendError(retryable(status));
            }

            @Override
            public void sendError(int status, String message) throws IOException {
                super.sendError(retryable(status), message);
            }
        });
    }

    private static int retryable(int status) {
        return status == HttpServletResponse.SC_NOT_FOUND ? HttpServletResponse.SC_SERVICE_UNAVAILABLE : status;
    }
}
