package network.mycelium.repository.blob;

import java.io.IOException;

/// The members did not provide a file. The message says what happened with each. Another source may have it.
public final class BlobUnavailableException extends IOException {
    private static final long serialVersionUID = 1;

    BlobUnavailableException(String message) {
        super(message);
    }
}
