package network.mycelium.containers.images.model;

import java.io.IOException;
import java.net.UnknownHostException;

/// An image cannot be had, is not what it says, or may not run here. The message says which, and what to do; it is
/// meant to be read by people.
public final class ImageFault extends IOException {
    private static final long serialVersionUID = 1;

    public ImageFault(String message) {
        super(message);
    }

    public ImageFault(String message, Throwable cause) {
        super(message, cause);
    }

    /// What a failure says, also one without a message.
    public static String reason(Throwable failure) {
        if (failure instanceof UnknownHostException) {
            return "no address is known of " + failure.getMessage();
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
