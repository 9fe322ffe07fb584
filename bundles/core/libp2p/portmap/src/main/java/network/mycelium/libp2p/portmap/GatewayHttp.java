package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// HTTP for UPnP. It contacts only the gateway, follows no redirect, and limits the time and size of a response.
///
/// It does not use `WebClient`, which writes headers and body separately: some routers read only the first packet of
/// a request. It never uses a proxy.
///
/// @param timeout for a whole request
record GatewayHttp(Route route, Duration timeout) {
    static final int MAX_RESPONSE = 128 << 10;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");
    private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,6})(?:;[^\\r]{0,200})?\\r\\n");
    private static final String END_OF_HEAD = "\r\n\r\n";

    /// @param body one character for each byte
    record Response(int status, String body) {}

    /// Resolves a URL that the router sent.
    ///
    /// @throws IOException unless it is plain HTTP on the gateway
    URI resolve(URI base, String reference) throws IOException {
        try {
            URI url = base.resolve(new URI(reference));
            if ("http".equalsIgnoreCase(url.getScheme())
                    && route.gateway().getHostAddress().equals(url.getHost())
                    && url.getPort() <= 0xffff) {
                return url;
            }
        } catch (URISyntaxException e) {
            throw new IOException("invalid response: a URL is malformed", e);
        }
        throw new IOException("invalid response: a URL does not point to the gateway");
    }

    /// @param url from [#resolve]
    /// @param headers each ends in CRLF
    Response send(String method, URI url, String headers, String body) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        int port = url.getPort() < 0 ? 80 : url.getPort();
        String path = (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        String request = method + " " + path + " HTTP/1.1\r\nHost: " + url.getHost() + ":" + port
                + "\r\nConnection: close\r\n" + headers + "Content-Length: " + body.length() + END_OF_HEAD + body;
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.bind(new InetSocketAddress(route.local(), 0));
            socket.connect(new InetSocketAddress(route.gateway(), port), (int) timeout.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return receive(socket, deadline);
        } catch (SocketTimeoutException e) {
            throw new IOException("no response", e);
        }
    }

    /// Some routers keep the connection open, so this returns as soon as the response is complete.
    private static Response receive(Socket socket, long deadline) throws IOException {
        var text = new StringBuilder();
        byte[] buffer = new byte[16 << 10];
        while (true) {
            long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (millis <= 0) {
                throw new SocketTimeoutException();
            }
            socket.setSoTimeout((int) millis);
            int n = socket.getInputStream().read(buffer);
            text.append(new String(buffer, 0, Math.max(n, 0), StandardCharsets.ISO_8859_1));
            if (text.length() > MAX_RESPONSE) {
                throw new IOException("invalid response: it exceeds " + (MAX_RESPONSE >> 10) + " KiB");
            }
            Optional<Response> response = parse(text.toString(), n < 0);
            if (response.isPresent()) {
                return response.get();
            }
            if (n < 0) {
                throw new IOException("invalid response: it is truncated or not HTTP");
            }
        }
    }

    /// @param ended whether the connection was closed
    /// @return empty if the text is not a complete response
    static Optional<Response> parse(String text, boolean ended) {
        int end = text.indexOf(END_OF_HEAD);
        Matcher status = STATUS.matcher(text);
        if (end < 0 || !status.lookingAt()) {
            return Optional.empty();
        }
        String head = text.substring(0, end);
        String rest = text.substring(end + END_OF_HEAD.length());
        Optional<Integer> length = header(head, "content-length")
                .filter(value -> value.matches("\\d{1,9}"))
                .map(Integer::valueOf);
        Optional<String> body;
        if (header(head, "transfer-encoding")
                .filter("chunked"::equalsIgnoreCase)
                .isPresent()) {
            body = joinChunks(rest);
        } else {
            body = Optional.of(rest)
                    .filter(all -> length.map(bytes -> all.length() >= bytes).orElse(ended));
        }
        return body.map(whole -> new Response(Integer.parseInt(status.group(1)), whole));
    }

    private static Optional<String> joinChunks(String text) {
        var body = new StringBuilder();
        Matcher chunk = CHUNK.matcher(text);
        for (int at = 0; at < text.length() && chunk.region(at, text.length()).lookingAt(); ) {
            int size = Integer.parseInt(chunk.group(1), 16);
            if (size == 0) {
                return Optional.of(body.toString());
            }
            body.append(text, chunk.end(), Math.min(text.length(), chunk.end() + size));
            at = chunk.end() + size + 2;
        }
        return Optional.empty();
    }

    static Optional<String> header(String head, String name) {
        return head.lines()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst();
    }
}
