package network.mycelium.https;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/// Opens HTTPS listeners for components that serve the API of another product, whose clients expect their own port and
/// paths. A listener uses the certificate and the tokens of the component `http`, which provides this service.
/// Thread-safe.
@ProviderType
public interface HttpsServers {
    /// Listens for HTTP/1.1 over TLS.
    ///
    /// @param port 0 selects a free port
    /// @throws IOException if the address is in use or the certificate is invalid
    Listener listen(String host, int port, Handler handler) throws IOException;

    /// Creates a token, as `http token new` does. Call it only from a command that is limited to the node's own shell.
    ///
    /// @param life empty for no expiry
    /// @return the secret, which is not stored
    /// @throws IllegalArgumentException if the name is invalid or in use
    String createToken(TokenGrant grant, Optional<Duration> life) throws IOException;

    /// Serves the requests of a listener.
    @ConsumerType
    @FunctionalInterface
    interface Handler {
        /// Runs on a virtual thread of its own, and may block. It has to check [Exchange#grant] itself. The response
        /// ends when it returns.
        void handle(Exchange exchange) throws IOException;
    }

    /// A listening socket.
    @ProviderType
    interface Listener extends AutoCloseable {
        int port();

        /// The server's certificate chain, in PEM.
        String certificate();

        /// Closes all connections, and interrupts their handlers.
        @Override
        void close();
    }
}
