package network.mycelium.https;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/// One request and its response. The handler's thread calls one of [#send], [#stream] and [#upgrade], once.
@ProviderType
public interface Exchange {
    String method();

    /// The decoded path, which starts with a slash.
    String path();

    /// The decoded values of a query parameter, in order.
    List<String> parameters(String name);

    /// The values of a request header, one for each line.
    List<String> headers(String name);

    /// Empty if the request has no valid bearer token.
    Optional<TokenGrant> grant();

    /// The request body. Reading fails if the client sends nothing for 30 seconds.
    InputStream body();

    /// Adds a response header.
    void addHeader(String name, String value);

    /// Sends a complete response.
    void send(int status, String contentType, byte[] body) throws IOException;

    /// Starts a response of unknown length, which may stay idle for any time. Each write is sent at once, and fails if
    /// the client reads nothing for 30 seconds. The handler's thread is interrupted when the client disconnects, or
    /// when its token expires or is revoked.
    OutputStream stream(int status, String contentType) throws IOException;

    /// Sends the status 101 with the added headers, and hands over the connection until the handler returns. The
    /// connection is closed when its token expires or is revoked.
    Upgraded upgrade() throws IOException;

    /// The two directions of an upgraded connection. One thread may read while another writes. A read waits for any
    /// time. A write is sent at once, and fails if the client reads nothing for 30 seconds. Closing
    /// either stream closes
    /// the connection.
    record Upgraded(InputStream in, OutputStream out) {}
}
