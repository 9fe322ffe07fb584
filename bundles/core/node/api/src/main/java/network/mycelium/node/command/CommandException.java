package network.mycelium.node.command;

/// A command that failed in a way that its exit code tells. All other exceptions of a command give 1.
public class CommandException extends Exception {
    private static final long serialVersionUID = 1;

    private final int exit;

    /// @param exit not 0
    /// @param message the whole message for the caller; empty if the command has already printed the reason
    public CommandException(int exit, String message) {
        super(message);
        this.exit = exit;
    }

    public int exit() {
        return exit;
    }
}
