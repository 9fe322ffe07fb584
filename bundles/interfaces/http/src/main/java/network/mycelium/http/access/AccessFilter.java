package network.mycelium.http.access;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import network.mycelium.http.json.Replies;
import network.mycelium.node.command.Access;

/// What every request passes before a servlet of any bundle sees it: is it for this node, is it from a page of this
/// node or from no page, and who asks. Reading takes a token with read-only access; all else at least standard access,
/// unless it is a command for limited access or a POST to one of the [ReadingPaths]. A servlet may ask for more.
/// Open are `/healthz`, `/metrics` if a setting says so, and pages: what is read outside of `/api/` and `/metrics`.
public final class AccessFilter extends HttpFilter {
    private static final Logger LOG = System.getLogger(AccessFilter.class.getName());
    private static final long serialVersionUID = 1;
    private static final Set<String> READING = Set.of("GET", "HEAD");
    private static final String BEARER = "Bearer ";
    private static final String METRICS = "/metrics";
    /// An unambiguous path, without encoded characters, dot segments or empty segments. `/%61pi/` is `/api/`
    /// to a servlet, so no other path is open.
    private static final Pattern PLAIN = Pattern.compile("/|(/(?!\\.\\.?(/|$))[\\w.~-]+)+/?");

    private final transient Origins origins;
    private final transient Tokens tokens;
    private final transient FailedAttempts attempts;
    private final boolean metricsOpen;
    private final transient Predicate<String> limited;
    private final transient Predicate<String> scoped;
    private final transient Predicate<String> reading;

    /// @param limited whether a path is that of a command for limited access
    /// @param scoped whether a path is that of a command that a token with namespaces may call
    /// @param reading whether a POST to a path only reads
    public AccessFilter(
            Origins origins,
            Tokens tokens,
            FailedAttempts attempts,
            boolean metricsOpen,
            Predicate<String> limited,
            Predicate<String> scoped,
            Predicate<String> reading) {
        this.reading = reading;
        this.scoped = scoped;
        this.limited = limited;
        this.origins = origins;
        this.tokens = tokens;
        this.attempts = attempts;
        this.metricsOpen = metricsOpen;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        headers(response);
        Optional<String> refused = origins.refuse(
                request.getHeader("Host"),
                request.getHeader("Origin"),
                request.getHeader("Sec-Fetch-Site"),
                request.getScheme());
        if (refused.isPresent()) {
            Replies.error(response, HttpServletResponse.SC_FORBIDDEN, refused.get());
            return;
        }
        if (isOpen(request)) {
            chain.doFilter(request, response);
            return;
        }
        String authorization = request.getHeader("Authorization");
        Optional<Token> token = Optional.ofNullable(authorization)
                .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .flatMap(value -> tokens.find(value.substring(BEARER.length()).strip()));
        if (token.isEmpty()) {
            refuse(request, response, authorization != null);
        } else if (!token.get().namespaces().isEmpty() && !scoped.test(request.getRequestURI())) {
            Replies.error(
                    response,
                    HttpServletResponse.SC_FORBIDDEN,
                    "The token %s is limited to namespaces: it can call only the commands that have the option %s."
                            .formatted(token.get().name(), Token.SCOPE_OPTION));
        } else if (!token.get().allows(least(request))) {
            Replies.error(
                    response, HttpServletResponse.SC_FORBIDDEN, token.get().refusal("this request", least(request)));
        } else {
            chain.doFilter(new Caller(request, token.get(), tokens), response);
        }
    }

    /// As strict as they can be; a servlet with pages says what its pages need.
    private static void headers(HttpServletResponse response) {
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Referrer-Policy", "no-referrer");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        response.setHeader("Cross-Origin-Resource-Policy", "same-origin");
    }

    private boolean isOpen(HttpServletRequest request) {
        String path = request.getRequestURI();
        if (!READING.contains(request.getMethod()) || !PLAIN.matcher(path).matches()) {
            return false;
        }
        boolean metrics = path.equals(METRICS) || path.startsWith(METRICS + "/");
        return metrics ? metricsOpen : !path.equals("/api") && !path.startsWith("/api/");
    }

    private Access least(HttpServletRequest request) {
        if (READING.contains(request.getMethod())
                || (request.getMethod().equals("POST") && reading.test(request.getRequestURI()))) {
            return Access.READ_ONLY;
        }
        return limited.test(request.getRequestURI()) ? Access.LIMITED : Access.STANDARD;
    }

    private void refuse(HttpServletRequest request, HttpServletResponse response, boolean tried) throws IOException {
        if (tried) {
            Duration wait = attempts.failed(request.getRemoteAddr());
            if (wait.isPositive()) {
                response.setHeader("Retry-After", Long.toString(wait.toSeconds() + 1));
                Replies.error(
                        response, 429, "Too many invalid tokens from this address. Wait, and retry with a valid one.");
                return;
            }
            LOG.log(Level.WARNING, "received an invalid token from {0}", request.getRemoteAddr());
        }
        response.setHeader("WWW-Authenticate", "Bearer");
        Replies.error(
                response,
                HttpServletResponse.SC_UNAUTHORIZED,
                tried
                        ? "This token is wrong, revoked or expired. `http token new NAME` in the node's shell creates one."
                        : "This request requires a token in the header Authorization: Bearer TOKEN. `http token new NAME` in the node's shell creates one.");
    }
}
