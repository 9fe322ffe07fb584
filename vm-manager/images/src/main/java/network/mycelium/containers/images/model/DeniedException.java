package network.mycelium.containers.images.model;

import java.io.IOException;

/// A registry denied access, or may not be contacted. Unlike an outage, that does not pass.
public final class DeniedException extends IOException {
    private static final long serialVersionUID = 1;

    public DeniedException(String message) {
        super(message);
    }

    /// Whether a failure is one, or was caused by one.
    public static boolean isIn(Throwable failure) {
        return failure instanceof DeniedException || (failure.getCause() != null && isIn(failure.getCause()));
    }
}
