package network.mycelium.tar;

import java.io.IOException;

/// An archive is damaged, or has what is not read. The message says what, and is meant to be read by people.
public final class TarException extends IOException {
    private static final long serialVersionUID = 1;

    public TarException(String message) {
        super(message);
    }

    public TarException(String message, Throwable cause) {
        super(message, cause);
    }
}
