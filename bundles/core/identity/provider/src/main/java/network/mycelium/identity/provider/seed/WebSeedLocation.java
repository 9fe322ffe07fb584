package network.mycelium.identity.provider.seed;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.provider.seed.SeedLocation.Found;
import network.mycelium.node.text.TextFile;
import network.mycelium.support.web.WebClient;
import network.mycelium.support.web.WebRequest;
import network.mycelium.support.web.WebResponse;

/// A document on a web server, read by GET and written by PUT with a condition (RFC 9110, section 13).
final class WebSeedLocation implements SeedLocation {
    private static final WebClient CLIENT = WebClient.ofHost();
    private static final int MAX_REDIRECTS = 5;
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
        return SeedLocation.timed(timeout, () -> {
            try (WebResponse response = CLIENT.send(request("GET").followRedirects(MAX_REDIRECTS))) {
                return switch (response.status()) {
                    case 200 ->
                        new Found(
                                Optional.of(text(response)),
                                response.header("ETag").orElse(""));
                    case 404, 410 -> new Found(Optional.empty(), "");
                    default -> throw new IOException("the web server answers " + response.status());
                };
            }
        });
    }

    private WebRequest request(String method) {
        var request = new WebRequest(method, uri, timeout);
        return authorization.isEmpty() ? request : request.header("Authorization", authorization);
    }

    private static String text(WebResponse response) throws IOException {
        byte[] bytes = response.bytes(SeedText.MAX_SIZE, "the response exceeds the limit of a seed spore, 64 KiB");
        return TextFile.decode(bytes, "the seed spore");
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
            try (WebResponse response = CLIENT.send(request("PUT")
                    .header("Content-Type", "text/plain; charset=utf-8")
                    .header(condition, tag)
                    .body(WebRequest.Body.of(text.getBytes(StandardCharsets.UTF_8))))) {
                return isWritten(response.status());
            }
        });
    }

    private static boolean isWritten(int status) throws IOException {
        return switch (status) {
            case 200, 201, 204 -> true;
            case 409, 412 -> false;
            case 401, 403 ->
                throw new IOException("the web server does not let this node write there (%d)".formatted(status));
            default -> throw new IOException("the web server answers %d to PUT".formatted(status));
        };
    }
}
