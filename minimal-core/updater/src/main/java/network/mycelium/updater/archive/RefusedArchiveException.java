package network.mycelium.updater.archive;

import java.io.IOException;

/// An archive cannot be used on this node, and another attempt would not help. The message is a clause.
public final class RefusedArchiveException extends IOException {
    private static final long serialVersionUID = 1;

    public RefusedArchiveException(String message) {
        super(message);
    }

    RefusedArchiveException(String message, Exception cause) {
        super(message + ": " + cause.getMessage(), cause);
    }
}
