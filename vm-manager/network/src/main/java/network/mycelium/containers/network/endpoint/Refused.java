package network.mycelium.containers.network.endpoint;

import java.io.IOException;

/// The client may not reach the service: no other replica would take it either.
public final class Refused extends IOException {
    private static final long serialVersionUID = 1;

    public Refused(String message) {
        super(message);
    }
}
