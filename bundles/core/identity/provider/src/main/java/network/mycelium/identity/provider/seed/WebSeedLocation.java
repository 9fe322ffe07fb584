package network.mycelium.identity.provider.seed;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.provider.seed.SeedLocation.Found;
import network.mycelium.node.text.TextFile;

/// A document on a web server, read by GET and written by PUT with a condition (RFC 9110, section 13).
///
/// By the client that every Java has. `java.net.http` would be a module more in each node's runtime, and its
/// first request takes 36 MB of memory, not 4.
final class WebSeedLocation implements SeedLocation {
    private static final int MAX_REDIRECTS = 5;
    private static final int PRECONDITION_FAILED = 412;
    private static final int TEMPORARY_REDIRECT = 307;
    private static final int PERMANENT_REDIRECT = 308;
    /// No server gives this one.
    private static final String NO_TAG = "\"mycelium-no-such-text\"";

    private final URI uri;
    private final String authorization;
    private final Duration timeout;

    WebSeedLocation(URI uri, String authorization) {
        this(uri, authorization, TIMEOUT);
    }

    WebSeedLocation(URI uri, String authorization, Duration timeout) {
        this.uri = uri;
        this.authorization = authorization;
        this.timeout = timeout;
    }

    @Override
    public Found read() throws IOException {
        return SeedLocation.timed(timeout, () -> get(uri, MAX_REDIRECTS));
    }

    private Found get(URI from, int redirects) throws IOException {
        HttpURLConnection connection = open(from);
        try {
            int status = connection.getResponseCode();
            return switch (status) {
                case HttpURLConnection.HTTP_OK -> {
                    String tag = connection.getHeaderField("ETag");
                    yield new Found(Optional.of(body(connection)), tag == null ? "" : tag);
                }
                case HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_GONE -> new Found(Optional.empty(), "");
                case HttpURLConnection.HTTP_MOVED_PERM,
                        HttpURLConnection.HTTP_MOVED_TEMP,
                        HttpURLConnection.HTTP_SEE_OTHER,
                        TEMPORARY_REDIRECT,
                        PERMANENT_REDIRECT -> {
                    if (redirects == 0) {
                        throw new IOException("it redirects more than %d times".formatted(MAX_REDIRECTS));
                    }
                    yield get(redirected(from, connection.getHeaderField("Location")), redirects - 1);
                }
                default -> throw new IOException("the web server answers " + status);
            };
        } finally {
            connection.disconnect();
        }
    }

    /// Never from https to what anybody on the way can change.
    private static URI redirected(URI from, String location) throws IOException {
        try {
            URI to = from.resolve(new URI(String.valueOf(location)));
            if ("https".equals(to.getScheme()) || "http".equals(to.getScheme()) && "http".equals(from.getScheme())) {
                return to;
            }
        } catch (URISyntaxException e) {
            throw new IOException("it redirects to an invalid address", e);
        }
        throw new IOException("it redirects to %s, which is not followed".formatted(location));
    }

    /// The sender of a request that is sent on is another server's business.
    private HttpURLConnection open(URI to) throws IOException {
        var connection = (HttpURLConnection) to.toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        if (!authorization.isEmpty() && to.equals(uri)) {
            connection.setRequestProperty("Authorization", authorization);
        }
        return connection;
    }

    private static String body(HttpURLConnection connection) throws IOException {
        try (InputStream in = connection.getInputStream()) {
            byte[] bytes = in.readNBytes(SeedText.MAX_SIZE + 1);
            if (bytes.length > SeedText.MAX_SIZE) {
                throw new IOException("the response exceeds the limit of a seed spore, 64 KiB");
            }
            return TextFile.decode(bytes, "the seed spore");
        }
    }

    @Override
    public boolean replace(Found found, String text) throws IOException {
        if (found.text().isEmpty()) {
            return put("If-None-Match", "*", text);
        }
        if (found.tag().isEmpty()) {
            throw new IOException("the web server sends no ETag, so one writer could overwrite another");
        }
        // A weak one matches nothing; servers give it for what was written a moment ago.
        return !found.tag().startsWith("W/") && put("If-Match", found.tag(), text);
    }

    @Override
    public void checkExclusive(Found found) throws IOException {
        if (found.text().isEmpty()) {
            throw new IOException("there is no seed spore yet");
        }
        if (put("If-Match", NO_TAG, found.text().get())) {
            throw new IOException("the web server ignores If-Match, so both sides of a partition could win");
        }
    }

    private boolean put(String condition, String tag, String text) throws IOException {
        return SeedLocation.timed(timeout, () -> {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            HttpURLConnection connection = open(uri);
            try {
                connection.setRequestMethod("PUT");
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", "text/plain; charset=utf-8");
                connection.setRequestProperty(condition, tag);
                // Else the client sends it again by itself when an answer is lost.
                connection.setFixedLengthStreamingMode(body.length);
                try (var out = connection.getOutputStream()) {
                    out.write(body);
                }
                return isWritten(status(connection));
            } finally {
                connection.disconnect();
            }
        });
    }

    private static int status(HttpURLConnection connection) throws IOException {
        try {
            return connection.getResponseCode();
        } catch (HttpRetryException e) {
            return e.responseCode();
        }
    }

    private static boolean isWritten(int status) throws IOException {
        return switch (status) {
            case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_CREATED, HttpURLConnection.HTTP_NO_CONTENT -> true;
            case PRECONDITION_FAILED, HttpURLConnection.HTTP_CONFLICT -> false;
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
                throw new IOException("the web server does not let this node write there (%d)".formatted(status));
            default -> throw new IOException("the web server answers %d to PUT".formatted(status));
        };
    }
}
