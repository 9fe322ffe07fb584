package network.mycelium.telemetry.models.worker;

/// A model or an input is unusable. The message is for the user.
final class InvalidDataException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidDataException(String message) {
        super(message);
    }

    InvalidDataException(String message, Throwable cause) {
        super(message, cause);
    }
}
