package network.mycelium.spores.provider.client;

import java.io.IOException;

/// The server knows nothing of the request.
final class NotSentException extends IOException {
    private static final long serialVersionUID = 1;

    NotSentException(String message) {
        super(message);
    }
}
