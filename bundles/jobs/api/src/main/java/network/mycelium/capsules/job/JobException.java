package network.mycelium.capsules.job;

/// A job was refused or is unknown. The message says what is wrong and what to do.
public final class JobException extends Exception {
    private static final long serialVersionUID = 1;

    /// Takes a message for the user.
    public JobException(String message) {
        super(message);
    }

    /// Takes a message for the user, and the failure that it explains.
    public JobException(String message, Throwable cause) {
        super(message, cause);
    }
}
