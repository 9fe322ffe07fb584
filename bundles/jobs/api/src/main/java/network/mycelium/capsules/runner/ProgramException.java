package network.mycelium.capsules.runner;

/// A program or a request that no node can run. The message says what is wrong and what to change.
public final class ProgramException extends Exception {
    private static final long serialVersionUID = 1;

    /// Takes a message for the user.
    public ProgramException(String message) {
        super(message);
    }

    /// Takes a message for the user, and the failure that it explains.
    public ProgramException(String message, Throwable cause) {
        super(message, cause);
    }
}
