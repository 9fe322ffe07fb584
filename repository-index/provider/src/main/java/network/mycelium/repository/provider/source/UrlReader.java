package network.mycelium.repository.provider.source;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.support.web.CheckedInput;
import network.mycelium.support.web.WebClient;
import network.mycelium.support.web.WebRequest;

/// Opens `file:`, `http:` and `https:` addresses with limits on connecting, on each read and on the pace of the
/// whole: a server that sends a byte now and then holds nobody up.
public final class UrlReader {
    private static final WebClient CLIENT = WebClient.ofHost();

    private final Duration timeout;
    private final long minimumBytesPerSecond;

    /// @param timeout for connecting and for each read
    /// @param minimumBytesPerSecond the slowest transfer accepted, averaged from the first `timeout` on
    public UrlReader(Duration timeout, long minimumBytesPerSecond) {
        this.timeout = timeout;
        this.minimumBytesPerSecond = minimumBytesPerSecond;
    }

    /// With the limits that apply unless they are configured.
    public UrlReader() {
        this(Duration.ofMillis(UrlBundleSource.TIMEOUT_MILLIS), UrlBundleSource.MINIMUM_BYTES_PER_SECOND);
    }

    /// @throws NoSuchFileException if there is no such file, on a web server too
    public InputStream open(URI location) throws IOException {
        return switch (String.valueOf(location.getScheme())) {
            case "file" -> Files.newInputStream(Path.of(location));
            case "http", "https" -> web(location);
            default -> throw new IOException("cannot open " + location + ": only file, http and https are known");
        };
    }

    private InputStream web(URI location) throws IOException {
        InputStream in = CLIENT.open(new WebRequest("GET", location, timeout));
        long start = System.nanoTime();
        return new CheckedInput(in, (received, ended) -> {
            double seconds = (System.nanoTime() - start) / 1e9;
            if (!ended && seconds > timeout.toSeconds() && received < seconds * minimumBytesPerSecond) {
                throw new IOException("%s is too slow: %d bytes in %.0f s".formatted(location, received, seconds));
            }
        });
    }
}
