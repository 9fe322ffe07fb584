package network.mycelium.support.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A request and the answer to it. For the one thread that serves it.
public final class HttpRequest {
    private final HttpExchange exchange;
    private final ClientWatch watch;
    private final Duration stall;
    private final Query query;
    private final List<String> names;
    private Optional<OutputStream> out = Optional.empty();

    HttpRequest(HttpExchange exchange, ClientWatch watch, Duration stall) throws HttpException {
        this.exchange = exchange;
        this.watch = watch;
        this.stall = stall;
        this.query = new Query(exchange.getRequestURI().getRawQuery());
        this.names = names(exchange.getRequestURI().getRawPath());
    }

    private static List<String> names(String path) throws HttpException {
        List<String> names = new ArrayList<>();
        for (String name : path.split("/")) {
            if (!name.isEmpty()) {
                names.add(name.indexOf('%') < 0 ? name : decode(name));
            }
        }
        return names;
    }

    private static String decode(String name) throws HttpException {
        try {
            return URLDecoder.decode(name.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "The path is not encoded as URLs are");
        }
    }

    public String method() {
        return exchange.getRequestMethod();
    }

    public boolean isHead() {
        return method().equals("HEAD");
    }

    /// As the client sent it, without the query.
    public String path() {
        return exchange.getRequestURI().getRawPath();
    }

    /// Decoded, without the query. Unlike [#names], it keeps empty parts.
    public String decodedPath() {
        return exchange.getRequestURI().getPath();
    }

    public Optional<String> rawQuery() {
        return Optional.ofNullable(exchange.getRequestURI().getRawQuery());
    }

    /// The parts of the path, decoded; none is empty.
    public List<String> names() {
        return names;
    }

    public Query query() {
        return query;
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name));
    }

    /// The first value of each header, by its name in lower case.
    public Map<String, String> headers() {
        Map<String, String> first = new TreeMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> first.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
        return first;
    }

    /// On which this was asked.
    public int port() {
        return exchange.getLocalAddress().getPort();
    }

    /// What the client sends after the head of its request; it may take its time.
    public InputStream body() {
        return exchange.getRequestBody();
    }

    /// A header of the answer, before it begins.
    public HttpRequest set(String name, String value) {
        exchange.getResponseHeaders().set(name, value);
        return this;
    }

    /// Whether the answer has begun: no error can be told by its status then.
    public boolean isAnswered() {
        return out.isPresent();
    }

    /// Begins an answer. Nobody needs to close it: it is complete when the request was served without an exception, and
    /// cut off otherwise, so that the client sees that something is missing.
    ///
    /// @param length of the body in bytes; negative if it is not known
    /// @return for HEAD it takes nothing
    public OutputStream answer(int status, long length) throws IOException {
        boolean hasBody = !isHead() && length != 0 && status != 204 && status != 304;
        if (isHead() && length >= 0) {
            set("Content-Length", Long.toString(length));
        }
        watch.within(stall, () -> exchange.sendResponseHeaders(status, hasBody ? Math.max(0, length) : -1));
        OutputStream body =
                hasBody ? new WatchedOutput(exchange.getResponseBody(), watch, stall) : OutputStream.nullOutputStream();
        out = Optional.of(body);
        return body;
    }

    /// A whole answer.
    public void answer(int status, String type, byte[] body) throws IOException {
        set("Content-Type", type);
        OutputStream to = answer(status, body.length);
        if (!isHead()) {
            to.write(body);
        }
    }

    /// Reads the rest of the request, so that the client receives the response: closing a connection with unread data
    /// discards data in transit. Call it after sending an error. A client that keeps sending for long is
    /// disconnected.
    public void drain() throws IOException {
        if (out.isPresent()) {
            out.get().flush();
        }
        watch.within(stall, () -> body().transferTo(OutputStream.nullOutputStream()));
    }

    void answer(HttpException error) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.remove("Etag");
        headers.remove("Content-Disposition");
        headers.set("Cache-Control", "no-store");
        for (Map.Entry<String, String> header : error.headers().entrySet()) {
            headers.set(header.getKey(), header.getValue());
        }
        answer(error.status(), "text/plain; charset=utf-8", (error.getMessage() + "\n").getBytes(UTF_8));
    }

    /// Completes the answer.
    void finish() throws IOException {
        if (out.isPresent()) {
            out.get().close();
        }
    }
}
