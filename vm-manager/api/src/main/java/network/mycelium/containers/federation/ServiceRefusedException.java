package network.mycelium.containers.federation;

import java.io.IOException;

/// A client may not connect to a service, so a retry would fail too.
public final class ServiceRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    /// @param message which rule refuses the client
    public ServiceRefusedException(String message) {
        super(message);
    }
}
