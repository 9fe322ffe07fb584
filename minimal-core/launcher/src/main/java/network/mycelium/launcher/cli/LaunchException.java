package network.mycelium.launcher.cli;

/// The node cannot start. The message says what was wrong, where, and what to do; it is printed without a stack
/// trace.
public final class LaunchException extends Exception {
    private static final long serialVersionUID = 1;
    private final int exitCode;

    public LaunchException(int exitCode, String message) {
        this(exitCode, message, null);
    }

    public LaunchException(int exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
