package network.mycelium.support.web;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// A request and its policies, for [WebClient#send]. By default it follows no redirect. Not thread-safe.
public final class WebRequest {
    /// Checks an address before the client connects to it.
    @FunctionalInterface
    public interface Guard {
        /// @param isProxied whether a proxy connects, which may know names that this host does not
        /// @throws IOException to refuse it
        void check(URI to, boolean isProxied) throws IOException;
    }

    /// Opens the content of a request, once for each time that it is sent.
    @FunctionalInterface
    public interface Content {
        InputStream open() throws IOException;
    }

    /// What is sent with a request other than GET and HEAD.
    public record Body(Content content, long length) {
        public static final Body NONE = new Body(InputStream::nullInputStream, 0);

        public static Body of(byte[] bytes) {
            return new Body(() -> new ByteArrayInputStream(bytes), bytes.length);
        }
    }

    final String method;
    final URI to;
    final Duration timeout;
    final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    Body body = Body.NONE;
    Guard guard = (_, _) -> {};
    int redirects;
    boolean mayDowngrade;
    boolean keepsAlive = true;

    /// @param timeout for connecting and for each read, so progress renews it; zero for none
    public WebRequest(String method, URI to, Duration timeout) {
        this.method = method;
        this.to = to;
        this.timeout = timeout;
    }

    /// `Authorization` and `Cookie` go only to the origin of the first address, never across a redirect to another.
    public WebRequest header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /// The client never repeats a request with a body when its response is lost.
    public WebRequest body(Body sent) {
        body = sent;
        return this;
    }

    /// Checks the first address and that of each redirect.
    public WebRequest guard(Guard check) {
        guard = check;
        return this;
    }

    /// Follows up to that many redirects with the same method, but none from HTTPS to HTTP.
    public WebRequest followRedirects(int limit) {
        redirects = limit;
        return this;
    }

    /// Also follows redirects from HTTPS to HTTP, for a caller whose [#guard] decides which hosts may go without TLS.
    public WebRequest allowDowngrade() {
        mayDowngrade = true;
        return this;
    }

    /// Uses a connection of its own and closes it. An idle connection would keep a thread of the JDK alive.
    public WebRequest withoutKeepAlive() {
        keepsAlive = false;
        return header("Connection", "close");
    }
}
