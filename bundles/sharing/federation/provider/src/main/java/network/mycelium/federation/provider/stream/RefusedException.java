package network.mycelium.federation.provider.stream;

import java.io.IOException;

/// An agreement does not allow a request, so another bridge would refuse it too.
public final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    public RefusedException(String message) {
        super(message);
    }
}
