package network.mycelium.support.web;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/// A response whose content has not been read. Close it, or else the stream of its content. Not thread-safe.
public final class WebResponse implements AutoCloseable {
    private final HttpURLConnection connection;
    private final URI from;
    private final int status;

    WebResponse(HttpURLConnection connection, URI from, int status) {
        this.connection = connection;
        this.from = from;
        this.status = status;
    }

    public int status() {
        return status;
    }

    /// Whether it answers a HEAD request, and so has no content.
    public boolean isHead() {
        return "HEAD".equals(connection.getRequestMethod());
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(connection.getHeaderField(name));
    }

    /// The `Content-Length`, or -1.
    public long length() {
        return connection.getContentLengthLong();
    }

    /// The `Location`, resolved against the address that responded.
    public URI location() throws IOException {
        try {
            return from.resolve(
                    new URI(header("Location").orElseThrow(() -> new IOException("it sent no Location header"))));
        } catch (URISyntaxException e) {
            throw new IOException("it redirects to an invalid address", e);
        }
    }

    /// The content, also of an error. Reading fails if it ends before its stated length. The caller limits its size.
    public InputStream content() throws IOException {
        InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        if (in == null) {
            return InputStream.nullInputStream();
        }
        long stated = isHead() ? 0 : length();
        return new CheckedInput(in, (count, ended) -> {
            // Some JDKs take an early end for a regular one.
            if (ended && count < stated) {
                throw new IOException("the response is incomplete: it ended after %d bytes".formatted(count));
            }
        });
    }

    /// The content, of which reading more than `max` bytes fails with the message `excess`.
    public InputStream content(long max, String excess) throws IOException {
        return CheckedInput.limited(content(), max, excess);
    }

    /// All of [#content(long, String)].
    public byte[] bytes(int max, String excess) throws IOException {
        try (InputStream in = content(max, excess)) {
            return in.readAllBytes();
        }
    }

    @Override
    public void close() {
        connection.disconnect();
    }
}
