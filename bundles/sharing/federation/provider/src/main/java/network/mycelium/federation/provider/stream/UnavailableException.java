package network.mycelium.federation.provider.stream;

import java.io.IOException;

/// A bridge responds, but cannot carry a request now.
public final class UnavailableException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnavailableException(String message) {
        super(message);
    }
}
